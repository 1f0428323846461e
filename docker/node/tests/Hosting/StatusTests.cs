using Elastickv.Node.Tests.Hosting.Clusters;

namespace Elastickv.Node.Tests.Hosting;

public sealed class StatusTests
{
    [Test]
    public async Task The_only_voter_reports_an_entry_before_it_applies_and_acknowledges_it()
    {
        await using var cluster = new TestCluster(1);
        var (seams, isWatching, reported) = (cluster.Seams, false, new Dictionary<ulong, ulong>());
        cluster.Seams = seams with
        {
            Payloads = (apply, _) => (index, payload, batch) =>
            {
                if (isWatching)
                    reported[index] = cluster[0].Consensus.Status.LastLogIndex;
                return apply(index, payload, batch);
            },
        };
        await cluster.StartAllAsync();
        isWatching = true;

        var written = (await cluster.SetAsync("key", "value")).Index;
        isWatching = false;
        await cluster.StopAsync(0);

        Assert.That(reported[written], Is.GreaterThanOrEqualTo(written));
    }
}
