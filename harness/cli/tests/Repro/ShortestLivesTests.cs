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
    [TestCase($"{Restarted}, write", "stops: rollback after raft replay", Verdict.Invalid)]
    [TestCase(Restarted, "stops: another error", Verdict.Unknown)]
    [TestCase(Restarted, "not-serving", Verdict.Valid)]
    public async Task Any_listed_effect_counts_and_a_timeout_must_repeat(string life, string found, Verdict expected)
    {
        await using var runner = new FailingRunner(life, found);
        var lives = new ShortestLives(KnownIssueFile.ShippedIssues.Single(issue => issue.Id == "U-05"), runner);

        Assert.That((await lives.RunAsync(rounds: null, CancellationToken.None)).Verdict, Is.EqualTo(expected));
    }

    [TestCase("lone, bootstrap", LifeOutcome.Answer, "PermissionDenied", ExpectedResult = Verdict.Unknown)]
    [TestCase("lone, bootstrap", LifeOutcome.Missed, "nothing was held", ExpectedResult = Verdict.Unknown)]
    [TestCase("lone, bootstrap, enable-storage, write, old store @2", LifeOutcome.Status, "exits: the store is old",
        ExpectedResult = Verdict.Valid)]
    public async Task<Verdict> Gone_needs_the_set_up_and_names_the_refusal(string life, string name, string fact)
    {
        await using var runner = new FailingRunner(life, fact, name);
        var lives = new ShortestLives(KnownIssueFile.ShippedIssues.Single(issue => issue.Id == "U-118"), runner);

        var result = await lives.RunAsync(rounds: 1, CancellationToken.None);

        Assert.That(result.Reason, Does.EndWith(fact.Split(": ")[^1]));
        return result.Verdict;
    }

    private sealed class FailingRunner(string steps, string fact, string name = LifeOutcome.Violations) : ILifeRunner
    {
        public Task<LifeOutcome> RunAsync(Life life, TrialKind kind, CancellationToken stop) => Task.FromResult(
            new LifeOutcome().Add(name, $"{life}" == steps && kind == TrialKind.First ? [fact] : []));

        public Task StopAsync(CancellationToken stop) => Task.CompletedTask;

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
