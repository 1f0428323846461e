using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Shrinking;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Kills;

/// <summary>
/// The search for a smaller plan, killed in the midst of its second run. Its plan can become no smaller and shows nothing, so that three runs are all there is to do.
/// </summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[Category("Slow")]
internal sealed class KilledShrinkTests : IDisposable
{
    private readonly string _store = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;

    public void Dispose() => Directory.Delete(_store, recursive: true);

    [Test]
    [Category("Nightly")]
    public async Task A_resumed_shrink_skips_finished_attempts_and_cleans_up_the_killed_run()
    {
        var run = Store();
        string[] command = ["shrink", run.Root, "--driver", "process", "--node-binary", BuiltPrograms.Node];
        string journal;
        using (var shrink = SuiteProcess.Start(command))
        {
            await Eventually.IsTrue(
                () =>
                    shrink.HasEnded
                        || (Journal(run) is { } path
                            && JournalFile.Read<Showing>(path).Count == 1
                            && Tries().Any(tried => File.Exists(tried.History))),
                "one run is recorded and the next has begun");
            await shrink.KillAsync();
            journal = Journal(run)!;
        }

        var recorded = JournalFile.Read<Showing>(journal).Single();
        await File.AppendAllTextAsync(journal, """{"plan":"7f""");

        var again = await SuiteProcess.RunAsync(command);

        Assert.Multiple(() =>
        {
            Assert.That(again.Code, Is.EqualTo(2), again.Error);
            Assert.That(again.Output, Does.Contain($"resuming: 1 finished so far, recorded in {journal}").And.Contain("reproduced in 0 of 3 runs"));
            Assert.That(JournalFile.Read<Showing>(journal), Is.EqualTo(new[] { recorded, recorded, recorded }));
            Assert.That(Tries().Select(tried => tried.Label), Is.Empty);
            Assert.That(File.Exists(new RunStore(_store).Archive), Is.False, "trends would take the tries for runs of their scenario");
        });
    }

    private static string? Journal(RunFolder run) => Directory.GetFiles(run.Root, "shrink-*.jsonl").SingleOrDefault();

    private IEnumerable<RunFolder> Tries() => new RunStore(_store).Runs.Where(run => run.Label.StartsWith("shrink/", StringComparison.Ordinal));

    private RunFolder Store()
    {
        var run = new RunStore(_store).Create("rollout", DateTimeOffset.UnixEpoch);
        var settings = new PlanSettings { Nodes = 1, TimeLimit = TimeSpan.FromSeconds(10), Rate = 50, Concurrency = 1, Workload = "registers", Faults = [], SnapshotCount = 500 };
        PlanFile.Write(new Plan { Version = Plan.CurrentVersion, Seed = 7, Settings = settings, Steps = [] }, run.Plan);
        var finding = new Finding("lost-write", "gone");
        using var file = File.Create(run.Verdict);
        VerdictFile.Write(
            new RunVerdict(
                [
                    new CheckResult(
                        "durable", Verdict.Invalid, [finding], ImmutableSortedDictionary<string, long>.Empty),
                ])
            { Causes = [new Cause("write-lost", "a write is lost", finding, 1)] },
            file);
        return run;
    }
}
