using System.Text;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Runs.Logs;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Logs;

internal sealed class DecryptionWatchTests
{
    private const string Metric = "elastickv_encryption_decrypt_failures_total";

    [Test]
    public async Task A_count_is_recorded_when_it_rises_and_again_for_a_new_process()
    {
        var (cluster, events, meter) = (new MemoryCluster(), new EventList(), new PageMeter());
        await cluster.StartAsync(default);
        var node = cluster.MemoryNodes[1];
        node.Meter = meter;
        var watch = new DecryptionWatch(cluster.Nodes, events.Timeline, TimeProvider.System);

        foreach (var count in (int[])[0, 2, 2, 3])
            await ReadAsync(count);
        await node.KillAsync(default);
        await node.StartAsync(TimeSpan.Zero, default);
        await ReadAsync(1);

        Assert.That(
            events.All.Select(entry => (entry.Nodes[0], entry.Data)),
            Is.EqualTo(((int[])[2, 3, 1]).Select(count => ("n2", new DecryptionFailed("tag mismatch", count)))));

        Task ReadAsync(int count)
        {
            meter.Page = $"# TYPE {Metric} counter\n{Metric}{{node_id=\"n2\",reason=\"tag_mismatch\"}} {count}\n"
                + $"{Metric}{{reason=\"unknown_key_id\"}} 0\n{Metric}_created 17\n";
            return watch.ReadAsync(Timeout.InfiniteTimeSpan, default);
        }
    }

    private sealed class PageMeter() : NodeMeter("n2", "")
    {
        public string Page { get; set; } = "";

        private protected override Task<byte[]?> FetchMetricsAsync(CancellationToken cancellationToken) =>
            Task.FromResult<byte[]?>(Encoding.UTF8.GetBytes(Page));

        private protected override Task<ResourceUse?> QueryProcessAsync(CancellationToken cancellationToken) =>
            Task.FromResult<ResourceUse?>(null);

        private protected override Task<long?> QueryDiskAsync(CancellationToken cancellationToken) =>
            Task.FromResult<long?>(null);

        private protected override Task<byte[]?> FetchAsync(string path, CancellationToken cancellationToken) =>
            Task.FromResult<byte[]?>(null);
    }
}
