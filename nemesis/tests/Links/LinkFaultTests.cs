using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Tests.Links;

internal sealed class LinkFaultTests : FaultFixture
{
    [Test]
    public async Task A_partition_cuts_every_link_between_inside_and_outside_both_ways()
    {
        await BeginAsync(On("n1", new PartitionHalves()));

        Assert.That(Cluster.MemoryNetwork.Broken, Is.EqualTo(new[] { "cut n1→n2", "cut n1→n3", "cut n2→n1", "cut n3→n1" }));
    }

    [TestCase("packet-loss", "lossy")]
    [TestCase("packet-duplication", "doubling")]
    [TestCase("slow-link", "slow")]
    public async Task Packet_faults_apply_in_both_directions(string kind, string how)
    {
        await BeginAsync(On("n1", FaultCatalogue.All.Named(kind).PlanEpisode(new Chance(3, new SeededRandom(1))).Parts[0].Fault));

        Assert.That(Cluster.MemoryNetwork.Broken, Is.EqualTo(new[] { $"{how} n1→n2", $"{how} n1→n3", $"{how} n2→n1", $"{how} n3→n1" }));
    }

    [TestCase("packet-loss", false, true)]
    [TestCase("packet-duplication", false, true)]
    [TestCase("slow-link", true, false)]
    public void A_link_fault_is_unsupported_on_machines_without_the_capability(string kind, bool streams, bool packetsWithoutDelay)
    {
        Assert.That(On("n1", FaultCatalogue.All.Named(kind)).ObstacleOn(MachineAbilities.OfProcesses) is null, Is.EqualTo(streams));
        Assert.That(On("n1", FaultCatalogue.All.Named(kind)).ObstacleOn(new MachineAbilities(Delays: false, Packets: true)) is null, Is.EqualTo(packetsWithoutDelay));
    }

    [Test]
    public async Task Ending_a_delay_leaves_a_partition_in_force_and_the_other_way_round()
    {
        var (delay, other) = (On("n1", new SlowLink { Delay = TimeSpan.FromSeconds(1) }), On("n1", new SlowLink { Delay = TimeSpan.FromSeconds(1) }));
        var partition = On("n2", new PartitionHalves());
        await BeginAsync(partition);
        await BeginAsync(delay);

        await EndAsync(delay);
        Assert.That(Cluster.MemoryNetwork.Broken, Is.EqualTo(new[] { "cut n1→n2", "cut n2→n1", "cut n2→n3", "cut n3→n2" }));

        await BeginAsync(other);
        await EndAsync(partition);
        Assert.That(Cluster.MemoryNetwork.Broken, Is.EqualTo(new[] { "slow n1→n2", "slow n1→n3", "slow n2→n1", "slow n3→n1" }));
    }

    [Test]
    public async Task Of_two_equal_partitions_the_second_outlasts_the_first()
    {
        var (first, second) = (On("n1", new PartitionHalves()), On("n1", new PartitionHalves()));
        await BeginAsync(first);
        await BeginAsync(second);

        await EndAsync(first);

        Assert.That(Cluster.MemoryNetwork.IsCut("n1"));
    }

    [Test]
    public async Task A_partition_reports_the_dropped_packets_and_bytes()
    {
        var partition = On("n1", new PartitionHalves());
        Cluster.MemoryNetwork.Traffic = [new LinkTraffic("n1", "n2", 0, 100, 0, 0) { DroppedPackets = 3 }];
        await BeginAsync(partition);
        Cluster.MemoryNetwork.Traffic = [new LinkTraffic("n1", "n2", 0, 150, 0, 0) { DroppedPackets = 5 }];

        Assert.That(await partition.EndAsync(Scene, CancellationToken.None), Is.EqualTo("2 packets (50 bytes) dropped"));
    }

    [TestCase(LinkDirection.Outbound, "cut n1→n2", "cut n1→n3")]
    [TestCase(LinkDirection.Inbound, "cut n2→n1", "cut n3→n1")]
    public async Task A_one_way_partition_cuts_one_way(LinkDirection direction, params string[] cut)
    {
        await BeginAsync(On("n1", new PartitionOneWay { Direction = direction }));

        Assert.That(Cluster.MemoryNetwork.Broken, Is.EqualTo(cut));
    }

    [Test]
    public async Task A_reset_hits_every_pair_once()
    {
        await BeginAsync(On("n3", new Reset()));

        Assert.That(Cluster.MemoryNetwork.Log, Is.EqualTo(new[] { "reset n3→n1", "reset n3→n2" }));
    }

    /// <summary>A snapshot covers entry 1000 and nodes hold 100 behind it.</summary>
    [TestCase(899ul, 1000ul, "snapshot-installed")]
    [TestCase(900ul, 1000ul, "fault-without-effect")]
    [TestCase(899ul, 898ul, "fault-without-effect")]
    [Category("Slow")]
    public async Task Snapshot_lag_records_whether_a_snapshot_was_installed(ulong logged, ulong snapshotAfterwards, string note)
    {
        var fault = On("n2", new SnapshotLag());
        await BeginAsync(fault);
        Control.Position = node => new LogPosition(1100, 1100)
        {
            Logged = node.Id == "n2" ? logged : 1100,
            Snapshot = node.Id == "n2" && !Cluster.MemoryNetwork.IsCut("n2") ? snapshotAfterwards : 1000,
        };
        await fault.EndAsync(Scene, default);

        Assert.That(Events.Names(RunEventKind.Note), Is.EqualTo(new[] { note }), string.Join("; ", Events.Details(RunEventKind.Note)));
    }
}
