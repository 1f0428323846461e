using Elastickv.Node.Hosting.Startup;
using Elastickv.Node.Storage.Rows;
using Elastickv.Node.Tests.Hosting.Clusters;
using Elastickv.Node.Wal;

namespace Elastickv.Node.Tests.Hosting.Crashes;

/// <summary>What the crash tests begin with must be a disk that there could have been, also if the nodes write at that moment.</summary>
[NonParallelizable]
[Category("Slow")]
public sealed class CrashRecorderTests
{
    private const int Times = 30;

    [Test]
    public async Task No_store_is_ahead_of_its_log()
    {
        await using var cluster = new TestCluster(3);
        await cluster.StartAllAsync();
        using var stop = new CancellationTokenSource();
        var writing = Task.Run(async () =>
        {
            for (var i = 0; !stop.IsCancellationRequested; i++)
                await cluster.SetAsync($"k{i}", "value");
        });

        for (var i = 0; i < Times; i++)
        {
            var disks = await FirstAsync(cluster);
            for (var node = 0; node < disks.Count; node++)
                AssertPossible(disks[node], node);
        }

        await stop.CancelAsync();
        await writing;
    }

    /// <summary>The disks at the first step that is seen.</summary>
    private static async Task<IReadOnlyList<DiskImage>> FirstAsync(TestCluster cluster)
    {
        using var recorder = new CrashRecorder(cluster);
        await TestCluster.UntilAsync(() => recorder.States.Count > 0, "a step");
        return recorder.States[0].Disks;
    }

    private static void AssertPossible(DiskImage disk, int node)
    {
        using var directory = new TemporaryDirectory();
        disk.WriteTo(directory.Path);
        var data = directory.File($"n{node + 1}", "data", $"n{node + 1}");
        using var wal = WriteAheadLog.Open(Path.Combine(data, "wal"), ReadOnlyMemory<byte>.Empty, out var replay);
        using var rows = RowStore.Open(Path.Combine(data, "fsm.db"));

        Assert.That(replay.Entries.Select(entry => entry.Index).LastOrDefault(LogRecovery.Newest(replay).Index), Is.GreaterThanOrEqualTo(rows.AppliedIndex));
    }
}
