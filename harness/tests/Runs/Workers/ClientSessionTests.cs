using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Harness.Runs.Logs;
using Elastickv.Jepsen.Harness.Runs.Workers;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Workers;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal class ClientSessionTests
{
    private readonly MemoryCluster _cluster = new();
    private readonly List<Operation> _operations = [];
    private readonly LongWaits _waits = new();
    private readonly MemoryWorkload _workload;
    private readonly ClientSession _session;

    public ClientSessionTests()
    {
        _workload = new MemoryWorkload(_cluster);
        var events = new EventList();
        var history = new HistoryLog(events.Clock, new PhaseLog(events.Timeline), _workload, _operations.Add);
        _session = new(_cluster.Nodes[0], _workload, history, new ProcessNumbers()) { LongWaits = _waits };
    }

    [SetUp]
    public Task StartCluster() => _cluster.StartAsync(CancellationToken.None);

    [Test]
    public async Task An_indeterminate_operation_retires_its_process_and_connection()
    {
        _workload.Outcomes.Enqueue(new Completion(OperationType.Info, OperationValue.Nil, "timeout"));

        await InvokeAsync();
        await InvokeAsync();

        Assert.Multiple(() =>
        {
            Assert.That(_operations.Select(operation => operation.Process), Is.EqualTo(new[] { 0, 0, 1, 1 }));
            Assert.That(_operations.Select(operation => operation.Type), Is.EqualTo(new[] { OperationType.Invoke, OperationType.Info, OperationType.Invoke, OperationType.Ok }));
            Assert.That(_workload.Opened, Is.EqualTo(2));
        });
    }

    [Test]
    public async Task After_a_definite_failure_the_same_process_reconnects()
    {
        _workload.Outcomes.Enqueue(new Completion(OperationType.Fail, OperationValue.Nil, "not sent"));

        await InvokeAsync();
        await InvokeAsync();

        Assert.Multiple(() =>
        {
            Assert.That(_operations.Select(operation => operation.Process), Is.All.Zero);
            Assert.That(_workload.Opened, Is.EqualTo(2));
        });
    }

    [Test]
    public async Task A_process_keeps_its_connection_while_operations_succeed()
    {
        await InvokeAsync();
        await InvokeAsync();

        Assert.That(_workload.Opened, Is.EqualTo(1));
    }

    [Test]
    public async Task The_workload_is_notified_of_completions()
    {
        await InvokeAsync();

        Assert.That(_workload.Seen.Select(completion => completion.Type), Is.EqualTo(new[] { OperationType.Ok }));
    }

    [Test]
    public async Task Timeouts_are_extended_only_while_a_fault_requests_it()
    {
        _waits.Begin();
        await InvokeAsync();
        await InvokeAsync();
        var during = _workload.TimeoutFactor;
        _waits.End();
        await InvokeAsync();
        await InvokeAsync();

        Assert.That((during, _workload.TimeoutFactor), Is.EqualTo((LongWaits.TimeoutFactor, 1.0)));
    }

    private Task<Completion> InvokeAsync() => _session.InvokeAsync(_workload.Next, CancellationToken.None);
}
