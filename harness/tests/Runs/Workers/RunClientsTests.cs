using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Harness.Runs.Logs;
using Elastickv.Jepsen.Harness.Runs.Workers;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Workers;

/// <summary>The leader is n1. The workload's commands are named after its functions.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class RunClientsTests
{
    private static readonly PlanSettings Settings = new()
    {
        Nodes = 3,
        TimeLimit = TimeSpan.FromSeconds(1),
        Rate = 300,
        Concurrency = 6,
        Workload = "memory",
        Faults = [],
        SnapshotCount = 100,
    };

    private readonly MemoryCluster _cluster = new();
    private readonly ConcurrentQueue<Operation> _operations = new();
    private readonly EventList _events = new();
    private readonly MemoryWorkload _workload;
    private readonly HistoryLog _history;

    public RunClientsTests()
    {
        _workload = new MemoryWorkload(_cluster);
        _history = new HistoryLog(_events.Clock, new PhaseLog(_events.Timeline), _workload, _operations.Enqueue);
    }

    [SetUp]
    public Task StartCluster() => _cluster.StartAsync(CancellationToken.None);

    [Test]
    public async Task A_competing_write_goes_to_the_same_node_from_another_process_before_the_first_reply()
    {
        _workload.NeedsLeader = true;
        var clients = await SetUpAsync(new Avoidance());
        var replies = new TaskCompletionSource();
        _workload.RaceEnds = replies.Task;

        await WorkUntilAsync(clients, () => _operations.Count >= 4 && replies.TrySetResult());

        var first = _operations.Take(4).ToList();
        Assert.That(first.Select(one => (one.Type, one.Node)), Is.All.EqualTo((OperationType.Invoke, "n1")));
        Assert.That(first.Select(one => one.Process), Is.Unique);
    }

    [Test]
    public async Task An_avoided_command_is_sent_neither_by_workers_nor_by_the_final_reads()
    {
        var clients = await SetUpAsync(new Avoidance { Commands = ["READ"] });

        await WorkUntilAsync(clients, () => !_operations.IsEmpty);
        await clients.ReadEverythingAsync(isServing: true, _ => false, CancellationToken.None);

        Assert.That(_operations.Select(operation => operation.Function), Is.All.EqualTo(FunctionName.Write));
    }

    [Test]
    public async Task A_final_read_that_must_not_be_forwarded_goes_to_the_leader()
    {
        _workload.NeedsLeader = true;
        var clients = await SetUpAsync(new Avoidance());
        _cluster.Successor = "n2";

        await clients.ReadEverythingAsync(isServing: true, _ => false, CancellationToken.None);

        Assert.That(NodesOf(FunctionName.Read), Is.EqualTo(new[] { "n2" }));
    }

    [TestCase(0, OperationType.Fail)]
    [TestCase(1, OperationType.Info)]
    public async Task A_refusal_of_the_last_attempt_is_definite_only_at_the_leader(int node, OperationType expected)
    {
        var policy = CreatePolicy();
        await policy.Leader.RefreshAsync();
        await using var session = CreateSession(node, policy);
        _workload.Outcomes.Enqueue(new Completion(OperationType.Fail, OperationValue.Nil, "cutover") { FailsOnlyAtLeader = true });

        var completion = await session.InvokeAsync(_workload.Probe, CancellationToken.None);

        Assert.That(completion.Type, Is.EqualTo(expected));
    }

    [Test]
    public async Task A_request_that_crashed_two_nodes_is_dropped_and_recorded()
    {
        var policy = CreatePolicy();
        foreach (var node in new[] { 0, 1 })
        {
            await using var session = CreateSession(node, policy);
            _workload.Outcomes.Enqueue(new Completion(OperationType.Info, OperationValue.Nil, $"{OwnWords.NoAnswer}reset"));
            await session.InvokeAsync(_workload.Probe, CancellationToken.None);
            _events.Timeline.RecordData(RunEventKind.NodeExit, ExitReason.Itself, [session.Node.Id], new NodeExited(2, "panic"));
        }

        policy.RecordDrops();

        Assert.That(_events.All[^1].Data, Is.EqualTo(new RequestDropped(FunctionName.Write)));
        Assert.That((policy.Allows(new([FunctionName.Write])), policy.Allows(new([FunctionName.Read]))), Is.EqualTo((false, true)));
    }

    private RequestPolicy CreatePolicy() => new([], new MemoryControl(_cluster), _events.Timeline, new FastTime(1));

    private ClientSession CreateSession(int node, RequestPolicy policy) =>
        new(_cluster.Nodes[node], _workload, _history, new ProcessNumbers()) { Policy = policy };

    private IEnumerable<string?> NodesOf(string function) =>
        _operations.Where(operation => operation.Function == function).Select(operation => operation.Node).Distinct();

    private async Task<RunClients> SetUpAsync(Avoidance avoid)
    {
        var clients = new RunClients(
            _cluster,
            new MemoryControl(_cluster),
            _workload,
            Settings with { Avoid = [avoid] },
            _history,
            new ClientGate(),
            _events.Timeline,
            new FastTime(1));
        await clients.SetUpAsync(NodeProfile.Assumed, CancellationToken.None);
        return clients;
    }

    private static async Task WorkUntilAsync(RunClients clients, Func<bool> isDone)
    {
        using var stop = new CancellationTokenSource();
        var work = clients.WorkAsync(new SeededRandom(7), stop.Token);
        await Repeat.UntilAsync(
            _ => Task.FromResult(isDone()),
            TimeSpan.FromMilliseconds(10),
            TimeSpan.FromMinutes(1),
            TimeProvider.System,
            CancellationToken.None);
        await stop.CancelAsync();
        await work;
    }
}
