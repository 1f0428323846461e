using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Workloads.Reproductions;

namespace Elastickv.Jepsen.Cli.Tests.Repro;

[TestFixture]
[Category("Slow")]
internal sealed class RequestTrialTests
{
    private static readonly KnownIssue Dropped = new("X-1", "");

    [Test]
    public async Task A_bug_that_got_too_few_rounds_is_not_tested()
    {
        var result = await SendAsync("SET ${ns}k v => \"OK\"", TimeSpan.Zero);

        Assert.That(result.Reason, Is.EqualTo("the time sufficed for 1 of its 50 rounds"));
        Assert.That(result.IsUntested(Dropped));
    }

    [Test]
    public async Task An_error_that_returns_between_clean_rounds_keeps_them_from_passing()
    {
        const string Alternates = "EVAL \"if redis.call('INCR', KEYS[1]) % 2 == 0 then "
            + "return redis.error_reply('ERR it broke') end return 1\" 1 count ${ns} => 1";

        var result = await SendAsync(Alternates, TimeSpan.MaxValue);

        Assert.That((result.Verdict, result.IsOtherFailure), Is.EqualTo((Verdict.Unknown, true)), result.Reason);
    }

    [Test]
    public async Task A_failure_shows_only_the_first_and_the_last_turn_of_a_repeat()
    {
        var result = await SendAsync("repeat 9 SET k${turn} v\nrepeat 9 INCR n => {\"at-most\":3}", TimeSpan.Zero);

        Assert.That(
            string.Join('|', result.Details.Where(line => line[0] != ' ')),
            Is.EqualTo("> SET k1 v|... 7 more turns of that row|> SET k9 v"
                + "|> INCR n|... 2 more turns of that row|> INCR n"));
    }

    private static async Task<ReproResult> SendAsync(string row, TimeSpan limit)
    {
        var build = new RunSubject(RunSubject.ProcessDriver, BuiltPrograms.Node) { IsNamed = true };
        await using var cluster = new RequestCluster(build, ScenarioSetup.Usual);
        return await new RequestTrial(RequestFile.Parse(row, "own.txt"), cluster) { TimeLimit = limit }
            .RunAsync(CancellationToken.None);
    }
}
