using Elastickv.Node.Defects;
using Elastickv.Node.Defects.Unscripted;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Logging;
using Elastickv.Node.Tests.Hosting.Clusters;

namespace Elastickv.Node.Tests.Defects.Unscripted;

public sealed class UnscriptedCatalogueTests
{
    private static readonly string[] Names =
        [.. UnscriptedCatalogue.Create(new NodeLog(TextWriter.Null, TimeProvider.System)).Select(bug => bug.Name)];

    [Test]
    public void Unscripted_defects_are_in_the_readme_and_not_in_the_list_for_the_suite()
    {
        var readme = File.ReadAllText(Path.Combine(TestContext.CurrentContext.TestDirectory, "README.node.md"));

        Assert.That(Names, Has.Length.EqualTo(15).And.Unique);
        Assert.That(Names.Intersect(DefectCatalogue.All.Select(defect => defect.Name)), Is.Empty);
        Assert.That(Names.Where(name => !readme.Contains($"| `{name}` |")), Is.Empty);
    }

    [Test]
    public void Unscripted_defects_can_be_planted_with_all_upstream_bugs_in_either_order()
    {
        Assert.That(() => DefectCatalogue.Plant(["upstream", .. Names]), Throws.Nothing);
        Assert.That(() => DefectCatalogue.Plant([.. Names, "upstream"]), Throws.Nothing);
    }

    [Test]
    [Category("Slow")]
    public async Task All_unscripted_defects_together_show_nothing_in_a_healthy_rollout()
    {
        await using var trial = new Trial(string.Join(',', Names), isPlanted: true, nodes: 3)
        {
            Tuning = new() { HeartbeatMs = 20, ElectionMs = 3000, SnapshotCount = 5 },
        };
        await trial.StartAllAsync();
        Func<Task>[] steps =
        [
            () => trial.Rollout.BootstrapAsync(1, 2),
            trial.Rollout.EnableStorageAsync,
            trial.Rollout.EnableRaftAsync,
            () => trial.Rollout.RotateAsync(Purpose.Storage, 3),
            () => trial.Rollout.RotateAsync(Purpose.Raft, 4),
        ];

        for (var i = 0; i < steps.Length; i++)
        {
            await steps[i]();
            Assert.That(await trial.CallAsync("SET", "key", $"v{i}"), Is.EqualTo("+OK"));
            Assert.That(await trial.CallAsync("GET", "key"), Is.EqualTo($"$2 v{i}"));
        }

        await trial.SettleAsync();
        Assert.That(trial.Cluster.RunningValues(1), Is.EqualTo(trial.Cluster.RunningValues(0)));
        Assert.That(trial.Cluster.RunningValues(2), Is.EqualTo(trial.Cluster.RunningValues(0)));
        Assert.That(trial.HasStruck, Is.False);
    }
}
