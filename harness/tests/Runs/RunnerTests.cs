using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Generation;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Runs;
using Elastickv.Jepsen.Harness.Runs.Execution;
using Elastickv.Jepsen.Harness.Runs.Logs;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Elastickv.Jepsen.Harness.Tests.Plans;

namespace Elastickv.Jepsen.Harness.Tests.Runs;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[Parallelizable(ParallelScope.All)]
[Category("Slow")]
internal class RunnerTests
{
    private readonly MemoryCluster _cluster = new();
    private readonly ConcurrentQueue<Operation> _history = new();
    private readonly ConcurrentQueue<RunEvent> _timeline = new();
    private readonly ConcurrentQueue<RunStage> _stages = new();

    [Test]
    public async Task A_run_takes_the_rollout_heals_reads_everything_back_and_captures_every_disk()
    {
        var disks = await RunnerOf(PlanGenerator.Generate(5, PlanSample.Settings with { TimeLimit = TimeSpan.FromSeconds(20), Faults = ["kill"] }, PlanSample.Faults)).RunAsync(Interruption.None);

        var reads = _history.Where(operation => operation.Time > At(RunEventKind.FinalReads) && operation is { Type: OperationType.Ok, Function: FunctionName.Read });
        Assert.Multiple(() =>
        {
            Assert.That(Named(RunEventKind.Phase), Is.EqualTo(RolloutPhase.InOrder));
            Assert.That(Named(RunEventKind.FaultBegin), Is.Not.Empty);
            Assert.That(Named(RunEventKind.FaultEnd).Count(), Is.EqualTo(Named(RunEventKind.FaultBegin).Count()));
            Assert.That(At(RunEventKind.Healed), Is.GreaterThan(_timeline.Where(happened => happened.Kind == RunEventKind.FaultEnd).Max(happened => happened.Time)));
            Assert.That(At(RunEventKind.FinalReads), Is.GreaterThan(At(RunEventKind.Healed)));
            Assert.That(reads.Select(read => (read.Node, read.Key)).Distinct().Count(), Is.EqualTo(6), "two keys from three nodes");
            Assert.That(disks.Select(disk => disk.Node), Is.EqualTo(new[] { "n1", "n2", "n3" }));
            Assert.That(_cluster.Nodes.Select(node => node.State), Is.All.EqualTo(NodeState.Stopped));
        });
    }

    [Test]
    public async Task The_history_is_one_sequence_in_which_every_process_does_one_thing_at_a_time()
    {
        await RunnerOf(PlanGenerator.Generate(5, PlanSample.Settings with { TimeLimit = TimeSpan.FromSeconds(10), Faults = [] }, PlanSample.Faults)).RunAsync(Interruption.None);

        var operations = _history.ToList();
        Assert.Multiple(() =>
        {
            Assert.That(operations.Select(operation => operation.Index), Is.EqualTo(Enumerable.Range(0, operations.Count)));
            Assert.That(operations.Select(operation => operation.Time), Is.Ordered);
            foreach (var process in operations.GroupBy(operation => operation.Process))
                Assert.That(process.Select((operation, place) => operation.Type == OperationType.Invoke == (place % 2 == 0)), Is.All.True);
        });
    }

    [Test]
    public async Task A_write_never_claims_a_phase_that_the_timeline_reaches_only_later()
    {
        await RunnerOf(PlanGenerator.Generate(5, PlanSample.Settings with { TimeLimit = TimeSpan.FromSeconds(10), Faults = [] }, PlanSample.Faults)).RunAsync(Interruption.None);

        var reached = _timeline.Where(happened => happened.Kind == RunEventKind.Phase).Select(happened => happened.Time).ToList();
        var writes = _history.Where(operation => operation is { Type: OperationType.Invoke, Function: FunctionName.Write });
        Assert.That(writes.Select(write => write.Time >= reached[int.Parse(write.Value.Text!.Split(" in ")[1], System.Globalization.CultureInfo.InvariantCulture)]), Is.All.True);
    }

    [Test]
    public async Task A_run_that_is_stopped_still_heals_and_reads_everything_back()
    {
        using var stop = new CancellationTokenSource();
        var runner = RunnerOf(PlanGenerator.Generate(5, PlanSample.Settings with { TimeLimit = TimeSpan.FromSeconds(1000), Faults = ["kill"] }, PlanSample.Faults));
        var running = runner.RunAsync(Interruption.None with { Stop = stop.Token });
        await Eventually.IsTrue(() => runner.Snapshot().Counts.Ok > 10, "clients work");
        await stop.CancelAsync();
        await running;

        Assert.That(Named(RunEventKind.Healed).Concat(Named(RunEventKind.FinalReads)), Is.EqualTo(new[] { "healed", "final-reads" }));
        Assert.That(Named(RunEventKind.Note), Has.One.EqualTo(RunNote.CutShort));
    }

    [Test]
    public async Task A_run_that_is_abandoned_ends_without_healing_or_captures()
    {
        using var abandon = new CancellationTokenSource();
        var runner = RunnerOf(PlanGenerator.Generate(5, PlanSample.Settings with { TimeLimit = TimeSpan.FromSeconds(1000), Faults = ["kill"] }, PlanSample.Faults));
        var running = runner.RunAsync(new Interruption(abandon.Token, abandon.Token));
        await Eventually.IsTrue(() => runner.Snapshot().Counts.Ok > 10, "clients work");

        await abandon.CancelAsync();

        Assert.That(async () => await running, Throws.InstanceOf<OperationCanceledException>());
        Assert.That(Named(RunEventKind.Note), Has.One.EqualTo(RunNote.Abandoned));
        Assert.That(Named(RunEventKind.Healed).Concat(Named(RunEventKind.Capture)), Is.Empty);
    }

    [Test]
    public void A_cluster_of_which_no_node_starts_is_an_error_with_the_last_log_line()
    {
        foreach (var node in _cluster.MemoryNodes)
            node.FirstStartFails = "failed to listen";

        Assert.That(
            () => RunnerOf(PlanGenerator.Generate(5, PlanSample.Settings, PlanSample.Faults)).RunAsync(Interruption.None),
            Throws.TypeOf<ClusterException>().With.Message.Contains("failed to listen"));
    }

    [Test]
    public async Task Every_stage_is_reported_in_order()
    {
        await RunnerOf(PlanGenerator.Generate(5, PlanSample.Settings, PlanSample.Faults)).RunAsync(Interruption.None);

        Assert.That(_stages, Is.EqualTo(Enum.GetValues<RunStage>()));
    }

    [TestCase(false, typeof(NodeFlagsException))]
    [TestCase(true, typeof(ClusterException))]
    public void The_error_for_rejected_flags_depends_on_whether_the_user_supplied_them(bool areUsers, Type error)
    {
        _cluster.MemoryNodes[1].FirstStartFails = "flag provided but not defined: -nope";
        var settings = PlanSample.Settings with { NodeArgs = areUsers ? ["--nope"] : [] };

        Assert.That(
            () => RunnerOf(PlanGenerator.Generate(5, settings, PlanSample.Faults)).RunAsync(Interruption.None),
            Throws.TypeOf(error));
        Assert.That(Named(RunEventKind.NodeStart), Is.Empty);
    }

    [Test]
    public async Task The_profile_and_the_keys_of_the_rollout_are_recorded_as_data()
    {
        await RunnerOf(PlanGenerator.Generate(5, PlanSample.Settings with { Faults = [] }, PlanSample.Faults)).RunAsync(Interruption.None);

        var data = _timeline.Select(happened => happened.Data).ToList();
        Assert.That(data.OfType<NodeProfiled>().Single().WriteMilliseconds, Is.EqualTo(1));
        Assert.That(data.OfType<RolloutEnded>().Select(end => end.StorageKey).OfType<uint>(), Is.EqualTo([1u, 3u]));
        Assert.That(data.OfType<RolloutEnded>().Select(end => end.RaftKey).OfType<uint>(), Is.EqualTo([2u, 4u]));
    }

    [Test]
    public async Task An_election_during_the_final_reads_is_recorded()
    {
        var control = new MemoryControl(_cluster)
        {
            Position = node => _stages.Contains(RunStage.FinalReads)
                ? new LogPosition(99, 99) { Term = 2, Leads = node.Id == "n2" }
                : new LogPosition(99, 99) { Term = 1, Leads = node.Id == "n1" },
        };

        await RunnerOf(QuietPlan, control).RunAsync(Interruption.None);

        var elections = _timeline.Where(entry => entry.Data is RaftObserved { Change: RaftChange.LeaderElected });
        Assert.That(elections.SelectMany(entry => entry.Nodes), Is.EqualTo(["n2"]));
    }

    [Test]
    public async Task A_stall_of_the_suite_is_recorded()
    {
        var time = new FastTime(20);

        await RunnerOf(QuietPlan, time: time, healing: () => time.Skip(TimeSpan.FromSeconds(3)))
            .RunAsync(Interruption.None);

        var stalls = _timeline.Select(entry => entry.Data).OfType<SuiteStalled>();
        Assert.That(stalls.Select(stall => stall.Seconds), Has.Some.GreaterThan(2.8));
    }

    [Test]
    public async Task The_wall_clock_is_recorded_before_any_node_starts()
    {
        await RunnerOf(QuietPlan).RunAsync(Interruption.None);

        var early = _timeline.TakeWhile(entry => entry.Kind != RunEventKind.NodeStart);
        Assert.That(early.Single(entry => entry.Data is TimeOfDay).Name, Is.EqualTo(RunNote.ClusterMade));
    }

    private static Plan QuietPlan =>
        PlanGenerator.Generate(5, PlanSample.Settings with { Faults = [] }, PlanSample.Faults);

    private Runner RunnerOf(Plan plan, MemoryControl? control = null, FastTime? time = null, Action? healing = null)
    {
        time ??= new FastTime(20);
        return new Runner(new RunSetup
        {
            Plan = plan,
            Cluster = _cluster,
            Control = control ?? new MemoryControl(_cluster),
            Workload = new MemoryWorkload(_cluster),
            Clock = new RunClock(time),
            WriteHistory = _history.Enqueue,
            WriteTimeline = _timeline.Enqueue,
            StageBegan = stage =>
            {
                _stages.Enqueue(stage);
                if (stage == RunStage.Healing)
                    healing?.Invoke();
            },
        });
    }

    private IEnumerable<string> Named(string kind) => _timeline.Where(happened => happened.Kind == kind).Select(happened => happened.Name);

    private long At(string kind) => _timeline.Single(happened => happened.Kind == kind).Time;
}
