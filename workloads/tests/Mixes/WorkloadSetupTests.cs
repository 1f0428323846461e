using System.Net;
using System.Net.Sockets;
using System.Reflection;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Tests.Rehearsals;

namespace Elastickv.Jepsen.Workloads.Tests.Mixes;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class WorkloadSetupTests
{
    private readonly MemoryRedis _server = new();

    [Test]
    public async Task A_closed_port_is_a_failure_and_not_an_unsupported_protocol([Values("s3", "sqs", "dynamodb")] string name)
    {
        using var closed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var node = DispatchProxy.Create<INode, NodeAt>();
        ((NodeAt)node).Address = (IPEndPoint)closed.LocalEndPoint!;
        using var mix = Create(name);

        var results = await mix.SetUpAsync(new SetupContext(node) { Timeout = TimeSpan.FromSeconds(0.3) }, CancellationToken.None);

        Assert.That(results[name].Status, Is.EqualTo(SetupStatus.Failed));
    }

    [Test]
    public async Task A_protocol_without_a_flag_is_unsupported()
    {
        using var mix = Create("registers,s3");

        var results = await mix.SetUpAsync(new SetupContext(null!) { MissingProtocols = ["s3"] }, CancellationToken.None);

        Assert.That((results["registers"].Status, results["s3"].Status), Is.EqualTo((SetupStatus.Ready, SetupStatus.Unsupported)));
    }

    [Test]
    public async Task Avoided_commands_are_not_sent_in_setup_and_cost_only_the_workloads_that_need_them()
    {
        using var mix = Create(WorkloadCatalogue.Usual);

        var results = await mix.SetUpAsync(new SetupContext(null!) { AvoidedCommands = ["SCAN", "XREAD"] }, CancellationToken.None);

        Assert.That(results.Where(one => one.Value.Status != SetupStatus.Ready).Select(one => (one.Key, one.Value.Status)),
            Is.EqualTo(new[] { ("scans", SetupStatus.Avoided) }));
        Assert.That(results["streams"].AvoidedCommands, Is.EqualTo(new[] { "XREAD" }));
        Assert.That(_server.Commands, Has.None.AnyOf("SCAN", "XREAD"));
        Assert.That(mix.MissingWitnesses.Select(kind => kind.Name), Has.None.AnyOf("SCAN", "XREAD").And.Contain("XADD"));
    }

    [Test]
    public async Task Clients_still_read_and_write_when_the_only_workload_is_avoided()
    {
        using var mix = Create("scans");
        await mix.SetUpAsync(new SetupContext(null!) { AvoidedCommands = ["SCAN"] }, CancellationToken.None);

        var drawn = Enumerable.Range(0, 50).Select(index => mix.KindOf(mix.Next(new OperationSlot(index, 0, 0))).Name);

        Assert.That(drawn.Distinct(), Is.EquivalentTo(new[] { "GET", "SET" }));
    }

    [Test]
    public async Task Every_operation_with_a_witness_is_among_the_first()
    {
        using var mix = Create(WorkloadCatalogue.Usual);
        await mix.SetUpAsync(new SetupContext(null!), CancellationToken.None);
        var wanted = mix.MissingWitnesses.Select(kind => kind.Name).ToList();

        var drawn = Enumerable.Range(0, 2 * wanted.Count)
            .SelectMany(index => mix.KindOf(mix.Next(new OperationSlot(index, 0, 0))).Commands);

        Assert.That(drawn.Distinct().ToList(), Is.SupersetOf(wanted.Distinct()));
    }

    [Test]
    public void A_follower_gets_no_script_and_is_probed_with_a_plain_write()
    {
        using var mix = Create("bank");

        var drawn = Enumerable.Range(0, 100)
            .Select(index => mix.TryNext(new OperationSlot(index, 0, 0) { Lane = index }, kind => !kind.NeedsLeader));
        var probe = mix.TryProbe(default, kind => !kind.NeedsLeader)!;

        Assert.That(
            drawn.OfType<Invocation>().Select(invocation => invocation.Function).Distinct(),
            Is.EqualTo(new[] { FunctionName.Read }));
        Assert.That(mix.KindOf(probe).Name, Is.EqualTo("SET"));
    }

    [Test]
    public void A_node_that_may_get_no_write_is_probed_with_a_read()
    {
        using var mix = Create("registers");

        Assert.That(mix.TryProbe(default, kind => !kind.Writes)!.Function, Is.EqualTo(FunctionName.Read));
    }

    [TestCase(false, 'b')]
    [TestCase(true, 'p')]
    public void A_probe_can_avoid_the_keys_of_the_workload(bool isFresh, char letter)
    {
        using var mix = Create("bank");

        Assert.That(mix.Probe(new OperationSlot(0, 0, 0) { WantsFreshKey = isFresh }).Key![0], Is.EqualTo(letter));
    }

    private Mix Create(string names) => new(WorkloadCatalogue.Find(names), 7, _ => new SteadyConnection(_server));

    /// <summary>A node of which only its addresses are asked.</summary>
    [System.Diagnostics.CodeAnalysis.SuppressMessage("Performance", "CA1852", Justification = "DispatchProxy derives from it.")]
    internal class NodeAt : DispatchProxy
    {
        public IPEndPoint? Address { get; set; }

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) =>
            targetMethod?.ReturnType == typeof(IPEndPoint) ? Address : new[] { Address };
    }
}
