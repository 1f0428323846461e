using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Points;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Points;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Points;

/// <summary>Sweeps a simulated node, whose disk calls behave as their names say.</summary>
[TestFixture]
internal sealed class CrashSweepTests
{
    private const string Fatal = "a.go:f:os.Fatal";

    private static readonly PointTable Table = PointSample.Create(
        "os.Fine()", "os.Fatal()", "os.Unsynced()", "os.Once()", "os.Never()", "os.Start()", "os.First()",
        "os.Shared()");

    [Test]
    public void Each_disk_call_is_blamed_only_for_its_own_crashes()
    {
        var results = Sweep(ScenarioSetup.Usual, out _).GroupBy(crash => crash.Point.Name.Split('.')[^1])
            .Select(
                same => $"{same.Key} {same.First().Trigger}: {string.Join(' ', same.Select(crash => crash.Status))}");

        Assert.That(results, Is.EqualTo([
            "Fine writes: Survived Survived Survived",
            "Fatal writes: Broken",
            "Unsynced writes: Survived Broken Survived",
            "Once writes: NotReached",
            "Never : NotReached",
            "Start restart: Survived Survived Survived",
            "First first-start: Survived Survived Survived",
            "Shared writes: Survived Survived Survived Survived Broken",
        ]));
    }

    [Test]
    public void A_survey_with_a_bug_blames_no_disk_call()
    {
        var results = Sweep(ScenarioSetup.Usual with { Defect = "stale-read" }, out var runs);

        Assert.That(runs, Has.Count.EqualTo(1));
        Assert.That(new PointReport { Crashes = results, NeedsKills = true }.FindObjection([]), Is.Not.Null);
    }

    [TestCase(true, null)]
    [TestCase(false, 3)]
    public void Other_clusters_are_swept_too(bool unencrypted, int? groups) => Assert.That(
        Sweep(ScenarioSetup.Usual with { Unencrypted = unencrypted, Groups = groups }, out _)[0].Status,
        Is.EqualTo(CrashStatus.Survived));

    [Test]
    public void A_sweep_with_a_limit_finishes_the_disk_calls_of_rotations_before_it_begins_others()
    {
        Sweep(ScenarioSetup.Usual, out var runs, maxOpen: 1);

        Assert.That(runs[1..4].Select(run => run.Kills.Single().At), Is.All.EqualTo("a.go:f:os.Shared"));
    }

    [Test]
    public void The_next_night_begins_with_a_disk_call_that_was_not_swept()
    {
        Sweep(ScenarioSetup.Usual, out var runs);
        var sweep = new CrashSweep(new SweepPlans(ScenarioSetup.Usual), Table.DiskCalls, runs[..1])
        {
            MaxOpen = 1,
            Swept = ImmutableDictionary<string, DateTimeOffset>.Empty.Add("a.go:f:os.Shared", DateTimeOffset.UnixEpoch),
        };

        var (name, plan) = sweep.PlanNext().Single();

        Assert.That(Simulate(name, plan).Kills.Single().At, Is.EqualTo("a.go:f:os.Fine"));
    }

    [Test]
    public void A_kill_after_which_its_node_stops_is_broken_without_a_run_of_its_own()
    {
        Sweep(ScenarioSetup.Usual, out var runs);
        var early = new CrashSweep(new SweepPlans(ScenarioSetup.Usual), Table.DiskCalls, runs[..2]);

        Assert.That(early.ListResults().Single(crash => crash.Status == CrashStatus.Broken).Point.Name, Is.EqualTo(Fatal));
        Assert.That(runs.SelectMany(run => run.Kills).Count(kill => kill.At == Fatal), Is.EqualTo(1));
    }

    private static ImmutableArray<CrashResult> Sweep(PlanSettings settings, out List<SweepRun> runs, int maxOpen = 99)
    {
        runs = [];
        while (true)
        {
            var sweep = new CrashSweep(new SweepPlans(settings), Table.DiskCalls, runs) { MaxOpen = maxOpen };
            if (sweep.PlanNext().ToList() is not { Count: > 0 } next)
                return [.. sweep.ListResults()];
            runs.AddRange(next.Select(planned => Simulate(planned.Name, planned.Plan)));
            Assert.That(runs.Select(run => run.Outcome.Run.Id), Is.Unique);
        }
    }

    private static SweepRun Simulate(string name, Plan plan)
    {
        var run = new CampaignRun(name, "process", PlanFile.Parse(PlanFile.Bytes(plan), name, FaultCatalogue.All), "");
        var outcome = new CampaignOutcome(run, new CampaignEntry(run.Id, 1, "folder", Error: null), Judgement: null);
        var fired =
            new SweepRun(outcome, []).Kills.RemoveAll(kill => kill.At!.EndsWith("Once", StringComparison.Ordinal));
        List<EventData> events =
        [
            Executed("writes", "Fine", "Fatal", "Unsynced", "Once", "Shared"),
            .. SweepPlans.FewWrites.Select(label => Executed(label, "Fine")),
            Executed(SweepPlans.FewWrites[0], "Shared"),
            Executed("raft-rotation", "Shared"),
            Executed("restart", "Fine", "Start", "Shared"),
            Executed(DiskCallsExecuted.FirstStart, "Start", "First"),
        ];
        foreach (var kill in fired)
        {
            events.Add(new KilledAtPoint(Table.Find(kill.At!).Single().Site) { PowerLost = kill.PowerLoss });
            if (kill.Then is { } then)
                events.Add(new KilledAtPoint(Table.Find(then).Single().Site) { InRecovery = true });
            events.Add(Executed(DiskCallsExecuted.Recovery, "Start"));
        }

        var isBroken = plan.Settings.Defect is not null
            || (name == "crash-raft-rotation" && !fired.IsEmpty)
            || fired.Any(kill => kill is { At: Fatal } or { At: "a.go:f:os.Unsynced", PowerLoss: true });
        var time = events.FindIndex(data => data is KilledAtPoint { Point.Name: Fatal });
        ImmutableArray<Finding> findings = isBroken ? [new Finding("died", "") { Node = "n2", Time = time }] : [];
        var looked = ImmutableSortedDictionary<string, long>.Empty;
        var check = new CheckResult("refusals", isBroken ? Verdict.Invalid : Verdict.Valid, findings, looked);
        var verdict =
            new RunVerdict([check]) { Causes = [.. findings.Select(one => new Cause("node-died", "died", one, 1))] };
        return new SweepRun(
            outcome with { Judgement = verdict },
            [.. events.Select((data, at) => RunEvent.Of(at, RunEventKind.Note, "", ["n2"], data))]);
    }

    private static DiskCallsExecuted Executed(string during, params string[] calls) =>
        new(during, [.. calls.Select(call => $"a.go:f:os.{call}")]);
}
