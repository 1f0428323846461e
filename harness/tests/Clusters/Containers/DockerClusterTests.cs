using System.Text;
using Docker.DotNet.Models;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Containers;

/// <summary>Three containers of the reference node on a real Engine. The tests share one cluster and leave it running.</summary>
[Category("Slow")]
internal sealed class DockerClusterTests
{
    private const UnixFileMode Shared = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead | UnixFileMode.OtherRead;
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(20);

    private readonly TestFolder _folder = new();
    private EngineClient? _engine;
    private DockerCluster _cluster = null!;

    [OneTimeSetUp]
    public async Task OneTimeSetUpAsync()
    {
        _engine = await RealEngine.ConnectAsync();
        _cluster = await DockerCluster.CreateAsync(Options(_folder.At("run")), TimeProvider.System, default);
        await _cluster.StartAsync(default);
    }

    [OneTimeTearDown]
    public async Task OneTimeTearDownAsync()
    {
        if (_cluster is not null)
        {
            await _cluster.DisposeAsync();
            Assert.That(await ThingsAsync(_cluster.Label), Is.Zero, "nothing of the run is left");
        }

        _engine?.Dispose();
        _folder.Dispose();
    }

    [SetUp]
    public async Task SetUpAsync()
    {
        await _cluster.Network.HealAllAsync(default);
        foreach (var node in _cluster.Nodes)
        {
            await node.ResumeAsync(default);
            Assert.That((await node.StartAsync(Limit, default)).Ready, Is.True, $"{node.Id} answers");
        }

        Assert.That(await new LeaderFinder(_cluster, TimeProvider.System).WaitAsync(Limit, default), Is.Not.Null, "there is a leader");
    }

    [Test]
    public void The_reference_node_reports_its_extra_capabilities() => Assert.That(
        _cluster.Abilities with { EncryptionFlags = [] },
        Is.EqualTo(new NodeAbilities(ResyncsSidecar: true, PlantsDefects: true)
        { ReplacesKek = true, KillsItself = true, RotatesOnStartup = true, TakesKekUri = true }));

    [Test]
    public async Task Files_in_memory_outlast_a_kill_of_their_node()
    {
        var options = Options(_folder.At("memory")) with { NodeCount = 1, InMemory = true };
        await using var cluster = await DockerCluster.CreateAsync(options, TimeProvider.System, default);
        await cluster.StartAsync(default);

        await cluster.Nodes[0].KillAsync(default);

        var types = await cluster.Toolboxes[0].RunAsync(["stat", "-f", "-c", "%T", $"{NodePaths.Data}/n1"], default);
        Assert.That(types.Trim(), Is.EqualTo("tmpfs"));
        Assert.That((await cluster.Nodes[0].StartAsync(Limit, default)).Ready, Is.True);
    }

    [Test]
    public async Task A_killed_node_reports_exit_code_137_and_restarts_at_the_same_address()
    {
        var node = _cluster.Nodes[0];
        var address = node.Redis;

        await node.KillAsync(default);

        Assert.That(node.State, Is.EqualTo(NodeState.Stopped));
        Assert.That(node.LastExit, Has.Property(nameof(NodeExit.ExitCode)).EqualTo(137).And.Property(nameof(NodeExit.Requested)).True);
        Assert.That((await node.StartAsync(Limit, default)).Ready, Is.True);
        Assert.That(node.Redis, Is.EqualTo(address));
    }

    [Test]
    public async Task A_paused_node_is_killed_too()
    {
        var node = _cluster.Nodes[1];
        await node.PauseAsync(default);
        Assert.That(node.State, Is.EqualTo(NodeState.Paused));

        await node.KillAsync(default);

        Assert.That(node.State, Is.EqualTo(NodeState.Stopped));
    }

    [Test]
    public async Task A_gracefully_stopped_node_has_a_requested_exit_and_a_local_log()
    {
        var node = _cluster.Nodes[2];

        await node.StopAsync(Grace, default);

        Assert.That(node.LastExit!.Requested, Is.True);
        Assert.That(await node.ReadLogTailAsync(100, default), Is.Not.Empty);
        Assert.That(File.Exists(_folder.At("run", "nodes", node.Id, "node.log")), Is.True);
    }

    [Test]
    public async Task A_cut_drops_packets_in_its_direction_only()
    {
        var leader = (await new LeaderFinder(_cluster, TimeProvider.System).WaitAsync(Limit, default))!.Node;
        var follower = _cluster.Nodes.First(node => node != leader);
        var before = Dropped(leader.Id, follower.Id);
        var back = Dropped(follower.Id, leader.Id);

        // Heartbeats go on, and counts are as of the last change: so again until one was dropped.
        using var patience = new CancellationTokenSource(Limit);
        while (Dropped(leader.Id, follower.Id) == before)
        {
            await _cluster.Network.CutAsync(leader.Id, follower.Id, patience.Token);
            await Task.Delay(TimeSpan.FromSeconds(1), patience.Token);
            await _cluster.Network.HealAsync(leader.Id, follower.Id, patience.Token);
        }

        Assert.That(Dropped(follower.Id, leader.Id), Is.EqualTo(back));
    }

    [Test]
    public async Task Packet_loss_duplication_and_resets_are_injected_and_healed()
    {
        // Only a leader's links are sure to carry packets, and counts are as of the last change: so again until both were seen.
        var leader = (await new LeaderFinder(_cluster, TimeProvider.System).WaitAsync(Limit, default))!.Node.Id;
        string[] followers = [.. _cluster.Nodes.Select(node => node.Id).Where(id => id != leader)];
        using var patience = new CancellationTokenSource(Limit);
        var (dropped, reset) = (Lost(), Resets());
        while (Lost() == dropped || Resets() == reset)
        {
            foreach (var to in followers)
            {
                await _cluster.Network.LoseAsync(leader, to, 0.5, patience.Token);
                await _cluster.Network.DuplicateAsync(leader, to, 0.5, patience.Token);
            }

            await Task.Delay(TimeSpan.FromSeconds(1), patience.Token);
            await _cluster.Network.ResetAsync(leader, followers[0], patience.Token);
            await _cluster.Network.HealAllAsync(patience.Token);
        }

        long Lost() => followers.Sum(to => Dropped(leader, to));
        long Resets() => _cluster.Network.Traffic.Sum(link => link.Reset);
    }

    [Test]
    public async Task Shaped_bytes_and_duplicated_packets_are_counted_on_their_link_only()
    {
        var leader = (await new LeaderFinder(_cluster, TimeProvider.System).WaitAsync(Limit, default))!.Node.Id;
        var follower = _cluster.Nodes.First(node => node.Id != leader).Id;
        using var patience = new CancellationTokenSource(Limit);
        var (before, backBefore) = (Counts(leader, follower), Counts(follower, leader));

        while (Counts(leader, follower) is var now && (now.Delayed == before.Delayed || now.Duplicated == before.Duplicated))
        {
            await _cluster.Network.SlowAsync(leader, follower, TimeSpan.Zero, 100_000, patience.Token);
            await _cluster.Network.DuplicateAsync(leader, follower, 0.9, patience.Token);
            await Task.Delay(TimeSpan.FromSeconds(0.5), patience.Token);
            await _cluster.Network.HealAsync(leader, follower, patience.Token);
        }

        Assert.That(Counts(follower, leader), Is.EqualTo(backBefore));

        (long? Delayed, long? Duplicated) Counts(string from, string to) => _cluster.Network.Traffic
            .Where(link => link.From == from && link.To == to).Select(link => (link.Delayed, link.Duplicated)).Single();
    }

    [Test]
    public async Task A_link_is_slowed_where_the_kernel_can_and_refused_where_it_cannot()
    {
        var slow = () => _cluster.Network.SlowAsync("n1", "n2", TimeSpan.FromMilliseconds(20), 0, default);

        if (_cluster.Machine.Delays)
            await slow();
        else
            Assert.That(slow, Throws.TypeOf<NotSupportedException>().With.Message.Contains("netem"));
        Assert.That(async () => await _cluster.Network.SlowAsync("n1", "n3", TimeSpan.Zero, 100_000, default), Throws.Nothing);
    }

    [Test]
    public async Task A_sidecar_is_wiped_written_and_read_back()
    {
        var node = _cluster.Nodes[0];
        await node.StopAsync(Grace, default);
        var content = Encoding.UTF8.GetBytes("""{"planted":true}""");

        await node.WriteSidecarAsync(content, default);
        var written = await node.ReadSidecarAsync(default);
        await node.SetSidecarModeAsync(Shared, default);
        var shared = await ModeAsync("shared");
        await node.WriteSidecarAsync(content, default);
        var replaced = await ModeAsync("replaced");
        await node.WriteSidecarAsync(null, default);
        var wiped = await node.ReadSidecarAsync(default);

        Assert.That(written, Is.EqualTo(content));
        Assert.That(shared, Is.EqualTo(Shared));
        Assert.That(replaced, Is.EqualTo(UnixFileMode.UserRead | UnixFileMode.UserWrite));
        Assert.That(wiped, Is.Null);

        async Task<UnixFileMode?> ModeAsync(string label) =>
            (await node.CaptureAsync(label, default)).Files.Single(file => file.Path.EndsWith("keys.json", StringComparison.Ordinal)).Mode;
    }

    [Test]
    public async Task A_damaged_sidecar_is_refused_and_the_reason_is_the_last_line()
    {
        var node = _cluster.Nodes[1];
        await node.StopAsync(Grace, default);
        await node.WriteSidecarAsync([0xFF], default);

        var start = await node.StartAsync(Limit, default);
        await node.WriteSidecarAsync(null, default);

        Assert.That(start.Ready, Is.False);
        Assert.That(start.Exit, Has.Property(nameof(NodeExit.ExitCode)).EqualTo(1).And.Property(nameof(NodeExit.Requested)).False);
        Assert.That(start.Exit!.LastLine, Is.Not.Empty);
    }

    [TestCase(KekFiles.Both, true)]
    [TestCase(KekFiles.First, false)]
    public async Task A_node_knows_the_next_kek_once_it_is_started_with_both(KekFiles keks, bool isKnown)
    {
        var node = _cluster.Nodes[2];
        await node.StopAsync(Grace, default);

        await node.ChangeStartAsync(new StartChange { Keks = keks }, default);

        Assert.That((await node.StartAsync(Limit, default)).Ready, Is.True);
        var control = new ClusterControl(_cluster, TimeProvider.System);
        Assert.That((await control.GetCapabilityAsync(node, Limit, default)).NextKekId.IsEmpty, Is.EqualTo(!isKnown));
    }

    [Test]
    public async Task The_disk_of_a_stopped_node_is_captured()
    {
        var node = _cluster.Nodes[2];
        await node.StopAsync(Grace, default);

        var image = await node.CaptureAsync("test", default);

        Assert.That(image.Files.Select(file => file.Path), Has.Some.StartsWith("data/n3/wal/").And.Some.EqualTo("node.log"));
    }

    [Test]
    public async Task A_node_restarts_from_a_restored_disk_image()
    {
        var node = _cluster.Nodes[0];
        await node.StopAsync(Grace, default);
        var image = await node.CaptureAsync("before", default);
        await node.WipeAsync(default);

        await node.RestoreAsync(image, default);
        var restored = await node.CaptureAsync("after", default);

        Assert.That(restored.Files.Select(file => (file.Path, file.Length, file.Mode)), Is.EquivalentTo(image.Files.Select(file => (file.Path, file.Length, file.Mode))));
        Assert.That((await node.StartAsync(Limit, default)).Ready, Is.True);
    }

    [Test]
    public async Task The_disk_of_a_running_node_is_captured_with_nothing_left_out()
    {
        var image = await _cluster.Nodes[1].CaptureAsync("live", default);

        Assert.That(image.Unseen, Is.Empty);
        Assert.That(image.Files.Select(file => file.Path), Has.Some.StartsWith("data/n2/wal/"));
        Assert.That(_cluster.Nodes[1].State, Is.EqualTo(NodeState.Running));
    }

    [Test]
    public async Task Nodes_have_no_capability_and_a_key_that_they_cannot_write()
    {
        var containers = (await _engine!.Containers.ListAsync(_cluster.Label, default))
            .Where(container => container.Names![0].EndsWith("-n1", StringComparison.Ordinal));

        var node = await _engine.Containers.InspectAsync(containers.Single().ID, default);

        Assert.That(node.HostConfig!.CapDrop, Is.EqualTo((string[])["ALL"]));
        Assert.That(node.HostConfig!.CapAdd, Is.Null.Or.Empty);
        Assert.That(node.HostConfig!.Privileged, Is.False);
        Assert.That(
            node.Mounts!.Single(mount => mount.Destination.Contains("kek", StringComparison.Ordinal)).RW, Is.False);
    }

    [Test]
    public async Task A_missing_image_is_named_in_the_error_and_leaves_no_resources()
    {
        var before = await ThingsAsync("elastickv-jepsen.run");

        Assert.That(
            async () => await DockerCluster.CreateAsync(Options(_folder.At("missing")) with { Image = "elastickv-jepsen/no-such-image:1" }, TimeProvider.System, default),
            Throws.TypeOf<ClusterException>().With.Message.Contains("no-such-image:1"));
        Assert.That(await ThingsAsync("elastickv-jepsen.run"), Is.EqualTo(before));
    }

    [Test]
    [Category("Exclusive")]
    public async Task A_port_in_use_is_named_in_the_error_and_leaves_no_resources()
    {
        using var taken = new System.Net.Sockets.TcpListener(System.Net.IPAddress.Any, 0);
        taken.Start();
        var port = ((System.Net.IPEndPoint)taken.LocalEndpoint).Port;
        var before = await ThingsAsync("elastickv-jepsen.run");

        Assert.That(
            async () => await DockerCluster.CreateAsync(Options(_folder.At("taken")) with { BasePort = port, NodeCount = 1 }, TimeProvider.System, default),
            Throws.TypeOf<ClusterException>().With.Message.Contains($"{port}").And.Message.Contains("--base-port"));
        Assert.That(await ThingsAsync("elastickv-jepsen.run"), Is.EqualTo(before));
    }

    [Test]
    [Category("Exclusive")]
    public async Task Orphan_cleanup_removes_resources_of_dead_runs_and_keeps_live_ones()
    {
        var dead = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["elastickv-jepsen.run"] = "dead",
            ["elastickv-jepsen.owner"] = (RunOwner.Own with { Process = RunOwner.Own.Process with { StartTime = 1 } }).ToString(),
        };
        using var docker = _engine!.Endpoint.GetDockerClientBuilder().Build();
        await docker.Volumes.CreateAsync(
            new VolumesCreateParameters { Name = "elastickv-jepsen-test-dead", Labels = dead });
        await _engine.Containers.CreateAsync("elastickv-jepsen-test-dead", new CreateContainerParameters { Image = DockerClusterOptions.DefaultToolbox, Labels = dead }, default);

        var removed = await new Leftovers(_engine).RemoveDeadRunsAsync(saveDisks: true, default);

        Assert.That(removed.Resources, Is.GreaterThanOrEqualTo(2));
        Assert.That(await ThingsAsync("elastickv-jepsen.run=dead"), Is.Zero);
        Assert.That(_cluster.Nodes[0].State, Is.EqualTo(NodeState.Running));
    }

    [TestCase(true)]
    [TestCase(false)]
    [Category("Exclusive")]
    public async Task The_disks_of_a_killed_run_are_saved_to_its_folder_unless_told_not_to(bool saveDisks)
    {
        var folder = _folder.At($"killed-{saveDisks}");
        Directory.CreateDirectory(Path.Combine(folder, "nodes", "n1"));
        var labels = new RunLabels(folder).Of("n1");
        labels[RunLabels.Owner] = (RunOwner.Own with { Process = RunOwner.Own.Process with { StartTime = 1 } }).ToString();
        var sleeper = new CreateContainerParameters { Image = DockerClusterOptions.DefaultToolbox, Cmd = ["sleep", "infinity"], Labels = labels, HostConfig = new HostConfig { NetworkMode = "none" } };
        var name = $"elastickv-jepsen-{labels[RunLabels.Run]}-n1";
        await _engine!.Containers.StartAsync(await _engine.Containers.CreateAsync(name, sleeper, default), default);
        using var disk = new VolumeArchive(new ImageUser(0, 0));
        disk.Folder(NodePaths.SidecarFolder[1..]).File($"{NodePaths.Data[1..]}/n1/wal/0.wal", new byte[100_000], UnixFileMode.UserRead);
        await _engine.Containers.WriteArchiveAsync(await _engine.Containers.CreateAsync(name + ClusterMaker.ToolboxSuffix, sleeper, default), "/", disk.Finish(), default);

        var socket = Path.Combine(Path.GetTempPath(), $"dotnet-diagnostic-{Environment.ProcessId}-1-socket");
        await File.WriteAllTextAsync(socket, "");

        var removed = await new Leftovers(_engine).RemoveDeadRunsAsync(saveDisks, default);

        Assert.That(socket, Does.Not.Exist, "what the killed suite made for debuggers");

        Assert.That(await ThingsAsync($"{RunLabels.Run}={labels[RunLabels.Run]}"), Is.Zero);
        Assert.That(Directory.GetFiles(folder, "*", SearchOption.AllDirectories), Is.EqualTo(saveDisks ? [Path.Combine(folder, "nodes/n1/data/n1/wal/0.wal")] : (string[])[]));
        Assert.That(removed.Notes.Any(note => note.Contains(folder, StringComparison.Ordinal)), Is.EqualTo(saveDisks));
    }

    private static DockerClusterOptions Options(string folder) =>
        new() { Engine = EngineAddress.FromEnvironment(), RunDirectory = folder, StartLimit = Limit, Tuning = new NodeTuning { SnapshotCount = 500 } };

    private long Dropped(string from, string to) => _cluster.Network.Traffic.Single(link => link.From == from && link.To == to).DroppedPackets;

    private async Task<int> ThingsAsync(string label) =>
        (await _engine!.Containers.ListAsync(label, default)).Count
        + (await _engine.Resources.NetworksAsync(label, default)).Count
        + (await _engine.Resources.VolumesAsync(label, default)).Count;
}
