using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Tests.Repro;

[TestFixture]
internal sealed class ShortestLivesTests
{
    private const string Restarted = "lone, bootstrap, restart";

    [TestCase(Restarted, "stops: rollback after raft replay", Verdict.Invalid)]
    [TestCase($"{Restarted}, enable-storage, write, restart", "storage-nonce-reused", Verdict.Invalid)]
    [TestCase(Restarted, "stops: another error", Verdict.Unknown)]
    [TestCase(Restarted, "not-serving", Verdict.Valid)]
    public async Task Any_listed_effect_counts_and_a_timeout_must_repeat(string life, string found, Verdict expected)
    {
        await using var runner = new FailingRunner(life, found);
        var lives = new ShortestLives(KnownIssueFile.ShippedIssues.Single(issue => issue.Id == "U-05"), runner);

        Assert.That((await lives.RunAsync(rounds: null, CancellationToken.None)).Verdict, Is.EqualTo(expected));
    }

    private sealed class FailingRunner(string steps, string violation) : ILifeRunner
    {
        public Task<LifeOutcome> RunAsync(Life life, TrialKind kind, CancellationToken stop) => Task.FromResult(
            new LifeOutcome()
                .Add(LifeOutcome.Violations, $"{life}" == steps && kind == TrialKind.First ? [violation] : []));

        public Task StopAsync(CancellationToken stop) => Task.CompletedTask;

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
