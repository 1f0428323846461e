using System.Collections;
using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Points;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Shrinking;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Nemesis.Points;

namespace Elastickv.Jepsen.Cli.Tests.Points;

[TestFixture]
internal sealed class DelayTests
{
    private static readonly PointTable Table = PointSample.Create([.. Enumerable.Range(0, 16).Select(n => $"s{n}()")]);

    [Test]
    public async Task Every_point_is_armed_once_and_then_one_in_each_period_that_has_slept_least()
    {
        var file = new BusyNode();
        var rotation = new DelayRotation(new NodePoints(Table, file), Table.Points[..4]);
        var slept = new List<int[]>();

        for (var step = 0; step < 7; step++)
            slept.Add([.. (await rotation.StepAsync(DelayRotation.Period)).Select(point => point.Id).Order()]);
        await rotation.EndAsync();

        // The node never executes point 3.
        Assert.That(slept, Is.EqualTo((int[][])[[], [0, 1, 2], [], [0], [1], [2], [0]]));
        Assert.That(
            file.Content[(PointProtocol.FirstGate * PointProtocol.WordSize)..], Has.None.EqualTo((byte)Gate.Sleep));
    }

    [Test]
    public void The_runs_that_executed_a_change_are_repeated_with_delays_at_what_they_executed()
    {
        var repeats = DelayPlans.DelayChange(
            [Run("few", 1), Run("none", 9), Run("most", 1, 2), Run("other", 3)], Table.Points[..4]);

        Assert.That(
            repeats.Select(repeat => $"{repeat.Name} {string.Join(' ', DelayedIn(repeat.Plan))}"),
            Is.EqualTo(["most-delayed a.go:f:s1 a.go:f:s2", "other-delayed a.go:f:s3", "few-delayed a.go:f:s1"]));
    }

    [Test]
    public void A_known_issue_that_avoids_all_faults_leaves_the_delays() =>
        Assert.That(new AvoidedFault(AvoidedFault.All).Selects(new DelayAtPoints()), Is.False);

    [Test]
    public async Task Shrinking_narrows_the_delays_to_the_two_that_a_race_needs()
    {
        using var folder = new TestFolder();
        using var journal = new Journal<Showing>(folder.At("journal"));
        var plan = PlanFile.Parse(
            PlanFile.Bytes(DelayPlans.AddDelays(Run("r").Run, Table.Points).Plan), "plan", FaultCatalogue.All);
        string[] needed = ["a.go:f:s3", "a.go:f:s12"];

        var result = await new Shrinker(RunAsync, journal, new SilentObserver(), TimeProvider.System)
            .RunAsync(plan, shown: null, TimeSpan.FromHours(1), default);

        Assert.That(DelayedIn(result.Plan), Is.EqualTo(needed));

        Task<Showing> RunAsync(Plan smaller, CancellationToken _) =>
            Task.FromResult(new Showing("", needed.All(DelayedIn(smaller).Contains), Seconds: null));
    }

    [Test]
    public void A_cause_names_the_points_that_slept_just_before_it()
    {
        const long Second = 1_000_000_000;
        (int Point, int MillisecondsAgo)[] sleeps = [(0, 4_000), (1, 1_500), (2, 1_100), (3, 200)];
        var slept = new SleptAtPoints(
            [.. sleeps.Select(one => new PointSleep(Table.Points[one.Point].Site, one.MillisecondsAgo))]);
        var cause = new Cause("stale-read", "", new Finding("stale-read", ""), 1) { Time = 9 * Second };

        var named = PointCauses.AddPoints([RunEvent.Of(10 * Second, RunEventKind.Note, "", ["n1"], slept)], [cause]);

        Assert.That(named[0].Points, Is.EqualTo(["a.go:f:s2", "a.go:f:s1"]));
        Assert.That(named[0].After, Does.Contain("a.go:3"));
    }

    private static ImmutableArray<string> DelayedIn(Plan plan) =>
        [.. plan.Steps.OfType<FaultBeginStep>().SelectMany(step => (step.Fault as DelayAtPoints)?.At ?? [])];

    private static (CampaignRun Run, BitArray Executed) Run(string name, params int[] executed) => (
        new CampaignRun(name, "process", ScenarioCatalogue.All[0].PlanOf(1, ScenarioSetup.Usual), ""),
        new BitArray([.. Table.Points.Select(point => executed.Contains(point.Id))]));

    /// <summary>Executes its first three points between any two exchanges.</summary>
    private sealed class BusyNode : IPointFile
    {
        public byte[] Content { get; } = PointProtocol.CreateFile(Table);

        public Task<byte[]> ExchangeAsync(
            IReadOnlyList<(int Word, byte Value)> changes, CancellationToken cancellationToken)
        {
            for (var id = 0; id < 3; id++)
                Content[(PointProtocol.FirstGate + id) * PointProtocol.WordSize] = (byte)Gate.Executed;
            byte[] before = [.. Content];
            foreach (var (word, value) in changes)
                Content[word * PointProtocol.WordSize] = value;
            return Task.FromResult(before);
        }
    }

    private sealed class SilentObserver : IShrinkObserver
    {
        public void Tries(Plan plan)
        {
        }

        public void Tried(bool isShown)
        {
        }

        public void Shrunk(Plan plan)
        {
        }

        public void Unreliable(ShrinkResult result, Plan next)
        {
        }
    }
}
