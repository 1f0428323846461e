using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

internal sealed class ReturnedBugsTests
{
    private const int Comparisons = 1000;

    private static readonly KnownIssue Bug = new("X", "") { Reproduction = new() { Run = "x.txt" } };

    [TestCase(1.0, Comparisons)]
    [TestCase(0.7, 900)]
    public async Task A_bug_that_only_the_candidate_has_is_back(double rate, int least) =>
        Assert.That(await CountAsync(rate, baseRate: 0, Verdict.Invalid), Is.AtLeast(least));

    [Test]
    public async Task Equal_builds_pass_however_rarely_the_bug_shows([Values(1.0, 0.8, 0.5, 0.2, 0.05)] double rate) =>
        Assert.That(await CountAsync(rate, rate, Verdict.Valid), Is.AtLeast(Comparisons * 0.99));

    [Test]
    public async Task A_base_that_never_reaches_the_trigger_proves_nothing() => Assert.That(
        await ReturnedBugsStage.CompareAsync(Bug, _ => Task.FromResult(new ReproResult(Verdict.Unknown, ""))),
        Is.Null);

    private static async Task<int> CountAsync(double rate, double baseRate, Verdict verdict)
    {
        var (random, count) = (new Random(1), 0);
        for (var number = 0; number < Comparisons; number++)
        {
            var found = await ReturnedBugsStage.CompareAsync(Bug, isBase => Task.FromResult(new ReproResult(
                random.NextDouble() < (isBase ? baseRate : rate) ? Verdict.Invalid : Verdict.Valid, "")));
            count += ReturnedBugsStage.Decide(found!) == verdict ? 1 : 0;
        }

        return count;
    }
}
