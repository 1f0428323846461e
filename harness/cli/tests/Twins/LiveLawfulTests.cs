using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Tests.Twins;

[TestFixture]
[Category("Slow")]
internal sealed class LiveLawfulTests
{
    /// <summary>The key ids show that each change was made once, and that the follower has caught up with it.</summary>
    [TestCase("cluster, absent bootstrap snapshot, enable-storage, repeat enable-storage, graceful-restart", 1)]
    [TestCase("cluster-groups, bootstrap, enable-storage, lag 1 rotate-storage snapshot, lead-each", 3)]
    [TestCase("cluster-vault, outage denied bootstrap, enable-storage, renew-kek, rotate 2 times, recover", 5)]
    public async Task A_correct_cluster_serves_after_lawful_operations(string steps, int storageKey)
    {
        using var disks = TemporaryFolder.Create("lives");
        await using var runner = LiveLifeTests.CreateRunner(disks.Path);
        var outcomes = new List<LifeOutcome>();

        foreach (var life in Life.Parse(steps).ListPrefixes())
            outcomes.Add(await runner.RunAsync(life, TrialKind.First, CancellationToken.None));

        Assert.That(outcomes.SelectMany(one => one[LifeOutcome.Violations].Concat(one[LifeOutcome.Missed])), Is.Empty);
        Assert.That(outcomes[^1].Nodes.Select(node => node.ActiveStorage), Is.All.EqualTo(storageKey));
        Assert.That(outcomes[^1].HasDecryptedValue, Is.True);
    }
}
