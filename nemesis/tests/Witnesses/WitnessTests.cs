using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Runs.Execution;
using Elastickv.Jepsen.Harness.Runs.Recovery;
using Elastickv.Jepsen.Harness.Runs.Workers;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Elastickv.Jepsen.Nemesis.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Tests.Witnesses;

/// <summary>A fault counts only if its effect was observed. A new fault without a witness fails here.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[Parallelizable(ParallelScope.All)]
internal sealed class WitnessTests : IDisposable
{
    private readonly EventList _events = new(new FastTime(40));
    private readonly ObservableCluster _cluster;
    private readonly MemoryControl _control;
    private readonly FaultScene _scene;

    public WitnessTests()
    {
        _cluster = new ObservableCluster(_events.Clock.Time);
        _control = new MemoryControl(_cluster.Memory);
        _scene = FaultScenes.Of(_cluster.Cluster, _control, _events);
    }

    /// <summary>
    /// Some faults read real stores, or need five nodes or several groups, so their planted defects test them instead.
    /// </summary>
    private static IEnumerable<string> Names =>
        FaultScenes.InMemory.Select(fault => fault.Name)
            .Where(name => name is not ("snapshot-restore" or "resource-checkpoint" or "kill-in-commit"))
            .Where(name => name is not "stall-group")
            .Where(name => name is not ("pause-in-commit" or "slow-group" or "lose-replies" or "miss-membership"));

    /// <summary>Faults whose whole effect is on processes, links, clocks or disks.</summary>
    private static IEnumerable<string> Physical =>
    [
        "kill", "restart", "pause", "crash-loop", "kill-all", "power-loss", "disk-full", "slow-disk", "torn-write",
        "stall-disk",
        .. FaultCatalogue.All.Where(fault => fault.Group is "network" or "clock").Select(fault => fault.Name)
            .Intersect(Names, StringComparer.Ordinal),
    ];

    public void Dispose() => _cluster.Dispose();

    [TestCaseSource(nameof(Names))]
    [Category("Slow")]
    public async Task A_fault_that_takes_effect_is_witnessed(string name)
    {
        var result = await RunAsync(Sample(name));

        Assert.That(result.Outcome, Is.EqualTo(FaultOutcome.Witnessed), result.Evidence);
    }

    [TestCaseSource(nameof(Names))]
    [Category("Slow")]
    public async Task A_fault_replaced_by_a_no_op_is_not_witnessed(string name)
    {
        var fault = Sample(name);

        var result = await RunAsync(fault, new NoOp(fault) { Targets = fault.Targets });

        Assert.That(result.Outcome, Is.EqualTo(FaultOutcome.NotReached), result.Evidence);
    }

    [TestCaseSource(nameof(Physical))]
    [Category("Slow")]
    public async Task A_fault_that_the_driver_silently_ignores_is_not_witnessed(string name)
    {
        _cluster.IsInert = true;

        var result = await RunAsync(Sample(name));

        Assert.That(result.Outcome, Is.EqualTo(FaultOutcome.NotReached), result.Evidence);
    }

    [Test]
    public async Task A_stalled_disk_does_not_count_if_no_client_gets_a_late_answer()
    {
        var fault = Sample("stall-disk");

        var result = await RunAsync(fault, fault, () => _scene.LongWaits.Record(
            new(OperationType.Info, OperationValue.Nil, "no answer: timeout") { Latency = TimeSpan.FromSeconds(45) }));

        Assert.That((result.Outcome, _scene.LongWaits.IsOn), Is.EqualTo((FaultOutcome.NotReached, false)));
    }

    [Test]
    public async Task A_transfer_that_is_acknowledged_and_not_done_is_not_witnessed()
    {
        _control.HandsOver = false;

        Assert.That((await RunAsync(Sample("transfer-leader"))).Outcome, Is.EqualTo(FaultOutcome.NotReached));
    }

    [TestCase(GrpcStatus.FailedPrecondition, "rewrite first", FaultOutcome.Witnessed)]
    [TestCase(GrpcStatus.FailedPrecondition, "not leader (current leader id=n2)", FaultOutcome.NotReached)]
    [TestCase(GrpcStatus.DeadlineExceeded, "no answer", FaultOutcome.NotReached)]
    [TestCase(GrpcStatus.Unimplemented, "unknown method RetireDEK", FaultOutcome.Unsupported)]
    public async Task Only_a_decided_call_counts_as_a_refusal(GrpcStatus status, string message, FaultOutcome expected)
    {
        for (var answer = 0; answer < 1_000; answer++)
            _control.Trouble.Enqueue((new GrpcException(status, message), After: false));

        Assert.That((await RunAsync(Sample("admin-early"))).Outcome, Is.EqualTo(expected));
    }

    [TestCase("kill-at-step", FaultOutcome.Unsupported)]
    [TestCase("new-kek", FaultOutcome.Unsupported)]
    [TestCase("snapshot-restore", FaultOutcome.Unavailable)]
    public async Task A_fault_without_its_flag_or_program_is_not_injected(string name, FaultOutcome expected)
    {
        _cluster.Memory.Abilities = new NodeAbilities(ResyncsSidecar: true, PlantsDefects: false);

        Assert.That((await RunAsync(Sample(name))).Outcome, Is.EqualTo(expected));
        Assert.That(_events.Names(RunEventKind.FaultBegin), Is.Empty);
    }

    [Test]
    public async Task A_refusal_does_not_count_if_the_node_refuses_every_start()
    {
        var fault = new WrongKek { Targets = ["n2"] };

        var result = await RunAsync(fault, fault, () => _cluster.Memory.MemoryNodes[1].FirstStartFails = "index is compacted");

        Assert.That(result.Outcome, Is.EqualTo(FaultOutcome.NotReached), result.Evidence);
    }

    [Test]
    public async Task A_restart_without_an_orderly_shutdown_counts_and_says_so()
    {
        var result = await RunAsync(Sample("restart"));

        Assert.That((result.Outcome, result.Caveat is null), Is.EqualTo((FaultOutcome.Witnessed, false)));
    }

    /// <summary>The fault with parameters and targets as a random plan has it.</summary>
    private static Fault Sample(string name) =>
        FaultCatalogue.All.Named(name).PlanEpisode(new Chance(3, new SeededRandom(1))).Parts[0].Fault switch
        {
            Corrupt corrupt => corrupt with { Way = Corrupt.Ways.Single(way => way.EndsWith("store", StringComparison.Ordinal)) },
            ForgedSidecar forged => forged with { Way = "empty" },
            InterruptTransfer transfer => transfer with { CutsSuccessor = false },
            var other => other,
        };

    private Task<FaultWitnessed> RunAsync(Fault fault) => RunAsync(fault, fault, () => _scene.LongWaits.Record(
        new(OperationType.Ok, OperationValue.Nil) { Latency = TimeSpan.FromSeconds(30) }));

    /// <param name="model">The fault for which the cluster is prepared.</param>
    /// <param name="injected">The fault that is run.</param>
    /// <param name="meanwhile">What happens before it is healed.</param>
    private async Task<FaultWitnessed> RunAsync(Fault model, Fault injected, Action? meanwhile = null)
    {
        await PrepareAsync(model);
        var driver = new FaultDriver(_scene, _events.Timeline);
        await driver.BeginAsync(new FaultBeginStep { Id = "f1", When = new Trigger(), Fault = injected }, () => { }, default);

        var clients = _cluster.Memory.Nodes.Select(node => ((ClientGate)_scene.Clients).PassAsync(node.Id, default)).ToList();
        foreach (var node in _cluster.Memory.MemoryNodes.Where(node =>
            node.Calls.Count(call => call == "start") > 1 && model is KillAtStep))
            node.Die("kill switch");
        meanwhile?.Invoke();
        await driver.EndAsync("f1", default, default);
        await Task.WhenAll(clients);
        return _events.All.Select(happened => happened.Data).OfType<FaultWitnessed>().Single();
    }

    private async Task PrepareAsync(Fault fault)
    {
        var memory = _cluster.Memory;
        _cluster.BeginsOnPreviousBuild = fault is UpgradeNode;
        await memory.StartAsync(default);
        if (fault is FlaglessFault)
            return;
        memory.Apply(sidecar => sidecar with { Storage = 1, Raft = 2 });
        foreach (var node in memory.Nodes)
            ((SidecarArchive)_scene.Sidecars).Add(node.Id, await node.ReadSidecarAsync(default));
        memory.Apply(sidecar => sidecar with { StorageEnvelope = fault.Name != "early-raft-cutover" });
        if (fault is AdminCutShort)
            _control.Trouble.Enqueue((new GrpcException(GrpcStatus.DeadlineExceeded, "no answer"), After: true));
        if (fault is KillCatchingUp)
        {
            _control.Position = node => node.Id == memory.Leader?.Id
                ? new LogPosition(900, 900)
                : new LogPosition(memory.MemoryNetwork.IsCut(node.Id) ? 10UL : 900, 10);
        }

        var polls = 100UL;
        _control.Position = fault switch
        {
            InterruptTransfer => _ => new LogPosition(10, 10) { Leads = true },
            LearnerAlone => node =>
                new LogPosition(10, 900) { Logged = memory.MemoryNetwork.IsCut(node.Id) ? 10UL : 20 },
            LateTransfer => _ => new LogPosition(++polls, 10) { Logged = 10 },
            UncommittedTail => _ => new LogPosition(10, 10) { Logged = 300 },
            SlowSnapshotFault when !_cluster.IsInert => node => node.Id == memory.Leader?.Id
                ? new LogPosition(100, 100) { Logged = ++polls, Snapshot = polls }
                : new LogPosition(10, 10) { Logged = 10, Follows = true },
            _ => _control.Position,
        };

        if (fault is SnapshotLag)
        {
            _control.Position = node => memory.MemoryNetwork.IsCut(node.Id)
                ? new LogPosition(10, 10) { Logged = 10 }
                : new LogPosition(900, 900) { Logged = 900, Snapshot = 800 };
        }
    }

    /// <summary>Claims the witnesses of a fault, and does nothing.</summary>
    private sealed record NoOp(Fault Model) : Fault
    {
        internal override FaultDescription Description =>
            new() { Name = Model.Name, Group = Model.Group, Summary = "Nothing happens." };

        public override ImmutableArray<Witness> Witnesses() => Model.Witnesses();

        public override Episode PlanEpisode(Chance chance) => Model.PlanEpisode(chance);

        public override Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken) => Task.FromResult<string?>(null);

        public override Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken) => Task.FromResult<string?>(null);
    }
}
