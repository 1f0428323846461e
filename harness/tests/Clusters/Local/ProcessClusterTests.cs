using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Local;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Local;

internal sealed class ProcessClusterTests
{
    private TestFolder _folder = null!;

    [SetUp]
    public void MakeFolder() => _folder = new TestFolder();

    [TearDown]
    public void RemoveFolder() => _folder.Dispose();

    [Test]
    public async Task Every_node_answers_on_its_own_ports()
    {
        await using var cluster = await FakeCluster.StartAsync(FakeCluster.Options(_folder));
        Assert.That(cluster.Nodes.Select(node => node.Id), Is.EqualTo(["n1", "n2", "n3"]));
        foreach (var node in cluster.Nodes)
        {
            Assert.That(node.State, Is.EqualTo(NodeState.Running));
            Assert.That(await FakeCluster.SayAsync(node.Redis, "hello"), Is.EqualTo($"{node.Id} heard hello"));
            Assert.That(await FakeCluster.SayAsync(node.Admin, "hello"), Is.EqualTo($"{node.Id} heard hello"));
        }
    }

    [Test]
    public async Task Every_node_knows_itself_by_its_real_address_and_its_peers_by_links_of_its_own()
    {
        await using var cluster = await FakeCluster.StartAsync(FakeCluster.Options(_folder));
        var flags = cluster.Nodes.ToDictionary(node => node.Id, node => FakeCluster.FlagsOf((ProcessNode)node));
        var seen = new HashSet<string>();
        foreach (var (viewer, view) in flags)
        {
            foreach (var (peer, address) in view.Members)
            {
                Assert.That(seen.Add(address), "no two views share an address");
                Assert.That(address == flags[peer]["--address"], Is.EqualTo(viewer == peer));
                Assert.That(await FakeCluster.SayAsync(IPEndPoint.Parse(address), viewer), Is.EqualTo($"{peer} heard {viewer}"));
            }
        }
    }

    [Test]
    public async Task Forwarded_redis_connections_run_through_links_as_well()
    {
        await using var cluster = await FakeCluster.StartAsync(FakeCluster.Options(_folder));
        var view = FakeCluster.FlagsOf(cluster.Node("n1"));
        var redisOf = view["--raftRedisMap"].Split(',').Select(entry => entry.Split('=')).ToDictionary(entry => entry[0], entry => entry[1]);
        var n2 = redisOf[view.Members["n2"]];
        Assert.That(n2, Is.Not.EqualTo(cluster.Node("n2").Redis.ToString()));
        await FakeCluster.SayAsync(IPEndPoint.Parse(n2), "forwarded");
        await Eventually.IsTrue(
            () => cluster.Network.Traffic.Single(link => link is { From: "n1", To: "n2" }).Forwarded == "forwarded\n".Length,
            "the link has counted the bytes");
    }

    [Test]
    public async Task The_kek_is_the_same_for_all_nodes_and_known_to_the_suite()
    {
        await using var cluster = await FakeCluster.StartAsync(FakeCluster.Options(_folder));
        foreach (var node in cluster.Nodes)
            Assert.That(File.ReadAllBytes(FakeCluster.FlagsOf((ProcessNode)node)["--kekFile"]), Is.EqualTo(cluster.Kek.ToArray()));
    }

    [Test]
    public async Task A_base_port_decides_the_ports()
    {
        // Below the ports of outgoing connections, and above those of the node's tests.
        var basePort = 30_000 + (Environment.ProcessId % 270 * 10);
        await using var cluster = await FakeCluster.CreateAsync(FakeCluster.Options(_folder) with { BasePort = basePort, NodeCount = 1 });
        Assert.That(cluster.Nodes[0].Admin.Port, Is.EqualTo(basePort));
        Assert.That(cluster.Nodes[0].Redis.Port, Is.EqualTo(basePort + 1));
    }

    [Test]
    public async Task A_base_port_in_use_is_refused()
    {
        using var taken = new TcpListener(IPAddress.Loopback, 0);
        taken.Start();
        var port = ((IPEndPoint)taken.LocalEndpoint).Port;
        var e = await Assert.ThrowsAsync<ClusterException>(() => FakeCluster.CreateAsync(FakeCluster.Options(_folder) with { BasePort = port }));
        Assert.That(e.Message, Does.Contain($"port {port}"));
    }

    [Test]
    public async Task A_missing_binary_is_refused()
    {
        var options = FakeCluster.Options(_folder) with { NodeBinary = _folder.At("nothing") };
        var e = await Assert.ThrowsAsync<ClusterException>(() => FakeCluster.CreateAsync(options));
        Assert.That(e.Message, Does.Contain("does not exist"));
    }

    [Test]
    public async Task A_binary_that_may_not_be_executed_is_refused()
    {
        File.WriteAllText(_folder.At("text"), "no program");
        var e = await Assert.ThrowsAsync<ClusterException>(() => FakeCluster.CreateAsync(FakeCluster.Options(_folder) with { NodeBinary = _folder.At("text") }));
        Assert.That(e.Message, Does.Contain("not executable"));
    }

    [Test]
    public async Task A_binary_in_an_unsupported_executable_format_is_refused()
    {
        File.WriteAllText(_folder.At("alien"), "\u007fELF but not quite");
        File.SetUnixFileMode(_folder.At("alien"), UnixFileMode.UserRead | UnixFileMode.UserExecute);
        var e = await Assert.ThrowsAsync<ClusterException>(() => FakeCluster.CreateAsync(FakeCluster.Options(_folder) with { NodeBinary = _folder.At("alien") }));
        Assert.That(e.Message, Does.Contain("cannot be run"));
    }

    [TestCase(0)]
    [TestCase(10)]
    public async Task An_out_of_range_node_count_is_rejected(int count) =>
        await Assert.ThrowsAsync<ClusterException>(() => FakeCluster.CreateAsync(FakeCluster.Options(_folder) with { NodeCount = count }));

    [Test]
    public async Task A_run_folder_is_used_once()
    {
        await (await FakeCluster.CreateAsync(FakeCluster.Options(_folder))).DisposeAsync();
        await Assert.ThrowsAsync<ClusterException>(() => FakeCluster.CreateAsync(FakeCluster.Options(_folder)));
    }

    [Test]
    public async Task The_capabilities_of_the_binary_are_probed()
    {
        await using var cluster = await FakeCluster.CreateAsync(FakeCluster.Options(_folder));
        Assert.That((cluster.Abilities.ResyncsSidecar, cluster.Abilities.PlantsDefects), Is.EqualTo((true, true)));
        Assert.That(cluster.Abilities.MissingProtocols, Is.EquivalentTo(["s3", "sqs"]));
    }

    [Test]
    public async Task A_binary_without_extras_reports_no_extra_capabilities()
    {
        await using var cluster = await FakeCluster.CreateAsync(FakeCluster.Options(_folder, "bare"));
        Assert.That((cluster.Abilities.ResyncsSidecar, cluster.Abilities.PlantsDefects), Is.EqualTo((false, false)));
        await Assert.ThrowsAsync<InvalidOperationException>(() => cluster.Nodes[0].ResyncSidecarAsync(default));
    }

    [Test]
    [Category("Slow")]
    public async Task A_defect_is_refused_for_a_binary_that_has_none()
    {
        await using var cluster = await FakeCluster.CreateAsync(
            FakeCluster.Options(_folder, "bare") with { Defect = "stale-read", NodeCount = 1 });

        var e = await Assert.ThrowsAsync<ClusterException>(() => cluster.StartAsync(default));
        Assert.That(e.Message, Does.Contain("--defect stale-read"));
    }

    [Test]
    public async Task Environment_and_snapshot_count_reach_the_nodes()
    {
        var options = FakeCluster.Options(_folder) with { Tuning = new NodeTuning { SnapshotCount = 250 }, NodeCount = 1 };
        await using var cluster = await FakeCluster.StartAsync(options with { Environment = options.Environment.Add("EXTRA", "yes") });
        var environment = File.ReadAllText($"/proc/{cluster.Node("n1").Pid}/environ").Split('\0');
        Assert.That(environment, Does.Contain("ELASTICKV_RAFT_SNAPSHOT_COUNT=250").And.Contain("EXTRA=yes"));
    }

    [Test]
    public async Task A_cluster_starts_although_one_node_refuses()
    {
        await using var cluster = await FakeCluster.StartAsync(FakeCluster.Options(_folder, "refuse:n2"));
        Assert.That(cluster.Nodes.Select(node => node.State), Is.EqualTo([NodeState.Running, NodeState.Stopped, NodeState.Running]));
        Assert.That(cluster.Nodes[1].LastExit!.LastLine, Does.EndWith("because the test wants it"));
    }

    [Test]
    public async Task Disposing_ends_every_process_and_may_be_repeated()
    {
        var cluster = await FakeCluster.StartAsync(FakeCluster.Options(_folder));
        var pids = cluster.Nodes.Select(node => ((ProcessNode)node).Pid!.Value).ToImmutableArray();
        await cluster.Nodes[0].PauseAsync(default);
        await cluster.DisposeAsync();
        await cluster.DisposeAsync();
        Assert.That(pids.Where(pid => Directory.Exists($"/proc/{pid}")), Is.Empty);
        Assert.That(Directory.GetFiles(_folder.At("registry")), Is.Empty);
    }

    [Test]
    public async Task Disposing_after_a_start_that_was_cancelled_half_way_ends_every_process()
    {
        var cluster = await FakeCluster.CreateAsync(FakeCluster.Options(_folder, "deaf"));
        using var cancel = new CancellationTokenSource();
        var start = cluster.StartAsync(cancel.Token);
        await Eventually.IsTrue(() => cluster.Nodes.All(node => node.State == NodeState.Running), "all nodes run");
        var pids = cluster.Nodes.Select(node => ((ProcessNode)node).Pid!.Value).ToImmutableArray();
        await cancel.CancelAsync();
        await Assert.CatchAsync<OperationCanceledException>(() => start);
        await cluster.DisposeAsync();
        Assert.That(pids.Where(pid => Directory.Exists($"/proc/{pid}")), Is.Empty);
    }

    [Test]
    public async Task A_binary_without_the_flag_gets_its_defects_in_a_variable()
    {
        var options = FakeCluster.Options(_folder, "bare plants") with { Defect = "one,two", NodeCount = 1 };
        await using var cluster = await FakeCluster.StartAsync(options);

        Assert.That(FakeCluster.FlagsOf(cluster.Node("n1")).Has("--defect"), Is.False);
        Assert.That(await cluster.Nodes[0].ReadLogTailAsync(10, default), Has.One.EndsWith("planted defects: one,two"));
    }
}
