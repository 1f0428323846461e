using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Cli.Jobs.Costs;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Costs;

[TestFixture]
internal sealed class BenchClusterTests
{
    private static readonly RunSubject Node = new(RunSubject.ProcessDriver, BuiltPrograms.Node);

    [Test]
    public async Task The_seed_decides_both_keks()
    {
        using var folder = new TestFolder();
        var tuning = (RandomPlans.Defaults with { KekSeed = 7 }).Tuning;
        await using var cluster = await PlainCluster.CreateAsync(Node, 1, tuning, null, folder.At("a"), default);
        var (same, other) = (KekPair.Create(folder.At("same"), 7), KekPair.Create(folder.At("other"), 8));

        Assert.That(await File.ReadAllBytesAsync(folder.At("a/kek")), Is.EqualTo(same.First.ToArray()));
        Assert.That(cluster.NextKek.ToArray(), Is.EqualTo(same.Next.ToArray()));
        Assert.That(new[] { same.First, same.Next, other.First, other.Next }.Select(kek => kek.ToArray()), Is.Unique);
        Assert.That(await cluster.UnwrapKeyAsync(DataKey.Create(1, same.Next.Span).Wrapped), Has.Length.EqualTo(32));
        Assert.That(await cluster.UnwrapKeyAsync(DataKey.Create(1, other.First.Span).Wrapped), Is.Null);
    }

    [Test]
    [Category("Slow")]
    public async Task A_key_service_wraps_the_keys_in_the_sidecar()
    {
        using var folder = new TestFolder();
        var tuning = (RandomPlans.Defaults with { KekService = KeyServiceKind.Gcp }).Tuning;
        await using var bench =
            new BenchCluster(await PlainCluster.StartAsync(Node, 1, tuning, null, folder.At("a"), default));
        await bench.EncryptAsync(default);

        var sidecar = SidecarContent.Parse(await bench.Cluster.Nodes[0].ReadSidecarAsync(default));
        var wrapped = sidecar!.Keys.Values.First().Wrapped;
        Assert.That(await bench.Cluster.UnwrapKeyAsync(wrapped), Has.Length.EqualTo(32));
        Assert.That(KeyWrap.Unwrap(bench.Cluster.Kek.Span, wrapped.Span), Is.Null);
    }
}
