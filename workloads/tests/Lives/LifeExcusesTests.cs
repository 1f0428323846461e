using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using static Elastickv.Jepsen.Workloads.Tests.Lives.FakeBuilds;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

internal sealed class LifeExcusesTests
{
    private const string Leak = "cleartext-in-store";

    private static readonly KnownIssue Bug = new("X", "") { Lives = [new("bootstrap") { Shows = [Leak] }] };

    [TestCase(true, Verdict.Valid)]
    [TestCase(false, Verdict.Invalid)]
    public async Task A_listed_violation_passes_only_if_its_bug_is_confirmed(bool isConfirmed, Verdict expected)
    {
        using var folder = TemporaryFolder.Create("excuses");
        var leaking = When(life => life.Step.Verb == "bootstrap", LifeOutcome.Violations, Leak);
        await using var lane = new LifeLane(null, new FakeRunner(leaking));
        var (bugs, empty) = (new LifeBugs([Bug], []), new TwinReport("base", "candidate", 1));
        TwinReport report;
        using (var log = new LifeLog(folder.Path, empty, bugs, []))
        {
            report = await new LifeComparison(Lend(lane), bugs, TimeProvider.System)
            {
                Log = log,
                Budget = TimeSpan.FromHours(1),
                LastTier = 0,
                MayExcuse = (_, isGrave, _) => Task.FromResult(isConfirmed || !isGrave),
            }.RunAsync(empty, CancellationToken.None);
        }

        Assert.That(report.Verdict, Is.EqualTo(expected), report.Describe());
        Assert.That(report.ListDetails().Any(line => line.Contains("like X")), Is.EqualTo(!isConfirmed));
        Assert.That(LifeLog.Judge(Path.Combine(folder.Path, LifeLog.FileName)).Verdict, Is.EqualTo(expected));
    }
}
