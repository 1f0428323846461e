using System.Diagnostics;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Harness.Clusters.Volumes;
using Elastickv.Jepsen.Harness.Tests.Clusters.Local;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Volumes;

[Category("Slow")]
internal sealed class NodeVolumeTests
{
    [Test]
    public async Task Writes_fail_on_a_full_disk_until_space_is_freed()
    {
        if (await VolumeProbe.ObstacleAsync() is { } obstacle)
            Assert.Ignore(obstacle);
        using var folder = new TestFolder();
        var file = Path.Combine(folder.At("run"), "nodes", "n1", "data", "file");
        await using var cluster = await FakeCluster.StartAsync(FakeCluster.Options(folder) with { NodeCount = 1, HasVolumes = true });

        await cluster.Nodes[0].SetDiskFullAsync(isFull: true, default);
        Assert.That(() => File.WriteAllBytes(file, new byte[1 << 20]), Throws.InstanceOf<IOException>());
        await cluster.Nodes[0].SetDiskFullAsync(isFull: false, default);

        Assert.That(() => File.WriteAllBytes(file, new byte[1 << 20]), Throws.Nothing);
    }

    [Test]
    public async Task A_write_to_a_stalled_disk_blocks_and_then_completes()
    {
        if (await VolumeProbe.ObstacleAsync() is { } obstacle)
            Assert.Ignore(obstacle);
        using var folder = new TestFolder();
        var file = Path.Combine(folder.At("run"), "nodes", "n1", "data", "file");
        await using var cluster = await FakeCluster.StartAsync(FakeCluster.Options(folder) with { NodeCount = 1, HasVolumes = true });
        var duration = TimeSpan.FromSeconds(2);

        var stall = cluster.Nodes[0].StallDiskAsync(duration, default);
        var longest = TimeSpan.Zero;
        while (!stall.IsCompleted)
        {
            var begin = Stopwatch.GetTimestamp();
            await File.AppendAllTextAsync(file, "x");
            var took = Stopwatch.GetElapsedTime(begin);
            longest = took > longest ? took : longest;
        }

        await stall;
        Assert.That(longest, Is.GreaterThan(duration / 4), "one write waited");
    }

    [Test]
    public async Task A_cancelled_stall_leaves_the_disk_writable()
    {
        if (await VolumeProbe.ObstacleAsync() is { } obstacle)
            Assert.Ignore(obstacle);
        using var folder = new TestFolder();
        var file = folder.At("run", "nodes", "n1", "data", "file");
        await using var cluster =
            await FakeCluster.StartAsync(FakeCluster.Options(folder) with { NodeCount = 1, HasVolumes = true });
        using var thaw = new CancellationTokenSource();
        var stall = cluster.Nodes[0].StallDiskAsync(TimeSpan.FromMinutes(2), thaw.Token);

        await thaw.CancelAsync();

        await stall.WaitAsync(TimeSpan.FromMinutes(1), TimeProvider.System, CancellationToken.None);
        Assert.That(() => File.WriteAllText(file, "x"), Throws.Nothing);
    }

    [Test]
    public async Task Thawing_a_disk_frozen_by_a_killed_suite_unblocks_its_writers()
    {
        if (await VolumeProbe.ObstacleAsync() is { } obstacle)
            Assert.Ignore(obstacle);
        using var folder = new TestFolder();
        var file = Path.Combine(folder.At("run"), "nodes", "n1", "data", "file");
        await using var cluster = await FakeCluster.StartAsync(FakeCluster.Options(folder) with { NodeCount = 1, HasVolumes = true });
        var disk = Directory.GetDirectories(Path.Combine(folder.At("run"), "volumes")).Single();
        await SystemTool.RunAsync("fsfreeze", "--freeze", disk);
        try
        {
            var writing = Task.Run(() => File.WriteAllText(file, "x"));

            await FrozenDisk.ThawAsync(disk);

            Assert.That(async () => await writing.WaitAsync(TimeSpan.FromMinutes(1)), Throws.Nothing);
        }
        finally
        {
            await SystemTool.RunAsync("sh", "-c", """fsfreeze --unfreeze "$0" || true""", disk);
        }
    }

    [Test]
    public async Task A_power_loss_discards_only_unflushed_data()
    {
        if (await VolumeProbe.ObstacleAsync() is { } obstacle)
            Assert.Ignore(obstacle);
        using var folder = new TestFolder();
        var data = Path.Combine(folder.At("run"), "nodes", "n1", "data");
        await using (var cluster = await FakeCluster.StartAsync(FakeCluster.Options(folder) with { NodeCount = 1, HasVolumes = true }))
        {
            await using (var flushed = File.Create(Path.Combine(data, "flushed")))
            {
                flushed.Write("here"u8);
                flushed.Flush(flushToDisk: true);
            }

            await File.WriteAllTextAsync(Path.Combine(data, "unflushed"), "gone");

            Assert.That(await cluster.Nodes[0].CutPowerAsync(default), Is.True);

            Assert.That(await File.ReadAllTextAsync(Path.Combine(data, "flushed")), Is.EqualTo("here"));
            Assert.That(File.Exists(Path.Combine(data, "unflushed")), Is.False);
        }

        Assert.That(await File.ReadAllTextAsync(Path.Combine(data, "flushed")), Is.EqualTo("here"), "the files stay when the volume is gone");
        Assert.That(await File.ReadAllTextAsync("/proc/self/mountinfo"), Does.Not.Contain(folder.At("run")));
    }

    [Test]
    public async Task Writes_fail_in_one_part_of_a_disk_even_through_an_open_file()
    {
        if (await VolumeProbe.ObstacleAsync() is { } obstacle)
            Assert.Ignore(obstacle);
        using var folder = new TestFolder();
        var data = Path.Combine(folder.At("run"), "nodes", "n1", "data");
        await using var cluster = await FakeCluster.StartAsync(FakeCluster.Options(folder) with { NodeCount = 1, HasVolumes = true });
        using var segment = File.OpenHandle(Path.Combine(Directory.CreateDirectory(Path.Combine(data, "wal")).FullName, "0.wal"), FileMode.Create, FileAccess.Write);

        Assert.That(await cluster.Nodes[0].SetWritesFailAsync(Place.Snapshots, fail: true, default), Is.False, "there are none");
        Assert.That(await cluster.Nodes[0].SetWritesFailAsync(Place.RaftLog, fail: true, default));
        Assert.That(() => RandomAccess.Write(segment, "x"u8, 0), Throws.InstanceOf<UnauthorizedAccessException>());
        Assert.That(() => File.WriteAllText(Path.Combine(data, "other"), "x"), Throws.Nothing);
        await cluster.Nodes[0].SetWritesFailAsync(Place.RaftLog, fail: false, default);

        Assert.That(() => RandomAccess.Write(segment, "x"u8, 0), Throws.Nothing);
    }
}
