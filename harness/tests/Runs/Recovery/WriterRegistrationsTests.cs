using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Runs.Recovery;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Recovery;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal class WriterRegistrationsTests
{
    private readonly MemoryCluster _cluster = new();
    private readonly FastTime _time = new(20);
    private readonly MemoryControl _control;
    private readonly EventList _events;

    public WriterRegistrationsTests()
    {
        _control = new MemoryControl(_cluster);
        _events = new EventList(_time);
        _cluster.Apply(sidecar => sidecar with { StorageEnvelope = true });
    }

    [SetUp]
    public Task StartAsync() => _cluster.StartAsync(default);

    [Test]
    public async Task No_registration_is_due_before_an_envelope_is_on()
    {
        _cluster.Apply(sidecar => sidecar with { StorageEnvelope = false });
        _control.IsRegistered = _ => false;

        await Wait();

        Assert.That(_events.All, Is.Empty);
    }

    [Test]
    public async Task A_node_that_has_yet_to_register_is_waited_for()
    {
        var asked = 0;
        _control.IsRegistered = node => node.Id != "n3" || ++asked == 5;

        await Wait();

        Assert.That(asked, Is.EqualTo(5));
        Assert.That(_events.All.Select(happened => (happened.Name, string.Join(' ', happened.Nodes))), Is.EqualTo(new[] { (RunNote.WritersRegistered, "n1 n2 n3") }));
    }

    [Test]
    public async Task A_node_that_never_registers_is_recorded_and_the_wait_ends()
    {
        var asked = 0;
        _control.IsRegistered = node => node.Id != "n2" || ++asked < 0;

        await Wait();

        Assert.That(asked, Is.GreaterThan(1));
        Assert.That(_events.All.Select(happened => (happened.Name, string.Join(' ', happened.Nodes))), Is.EqualTo(new[] { (RunNote.NotRegistered, "n2"), (RunNote.WritersRegistered, "n1 n3") }));
    }

    [Test]
    public async Task The_wait_is_skipped_if_the_registration_query_is_unimplemented()
    {
        var asked = 0;
        _control.IsRegistered = _ => throw new GrpcException(GrpcStatus.Unimplemented, $"no such method, asked {++asked} times");

        await Wait();

        Assert.That(asked, Is.EqualTo(3), "once for each node");
    }

    [Test]
    public async Task A_node_that_does_not_run_is_not_waited_for()
    {
        await _cluster.Nodes[1].KillAsync(default);
        _control.IsRegistered = node => node.Id != "n2" ? true : throw new InvalidOperationException("asked for n2");

        await Wait();
    }

    [Test]
    public async Task A_node_that_is_behind_for_good_is_not_waited_for()
    {
        _control.IsRegistered = node => node.Id != "n2" ? true : throw new InvalidOperationException("asked for n2");

        await Wait("n2");

        Assert.That(_events.All.Select(happened => (happened.Name, string.Join(' ', happened.Nodes))), Is.EqualTo(new[] { (RunNote.WritersRegistered, "n1 n3") }));
    }

    private Task Wait(params string[] behind) => new WriterRegistrations(_cluster, _control, _events.Timeline, _time).WaitAsync([.. behind], default);
}
