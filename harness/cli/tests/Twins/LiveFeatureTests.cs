using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Tests.Twins;

[TestFixture]
[Category("Nightly")]
internal sealed class LiveFeatureTests
{
    private const string OldKeysRewrapped =
        "BSR+, rotate-storage, rotate-raft, write, restart both-keks, write, rewrap";

    private const string Filled = "BS+, fill all, rotate-storage, write";

    [Test]
    public async Task Each_feature_of_the_reference_node_succeeds_without_a_violation()
    {
        using var disks = TemporaryFolder.Create("lives");
        var features = new FeatureLives(new() { Expected = Feature.All });
        var cases = features.Cases.Concat(GuardTable.Cases.Where(one => one.Life.Has("fill all")));
        var left = new ConcurrentQueue<GuardCase>(cases.GroupBy(one => one.Family, StringComparer.Ordinal)
            .SelectMany(family => family.Take(Thoroughness.Of(int.MaxValue, quick: 3))));
        var steps = new ConcurrentQueue<(Life Life, LifeOutcome Outcome)>();

        await Task.WhenAll(Enumerable.Range(1, 2 * Environment.ProcessorCount).Select(async lane =>
        {
            await using var runner = LiveLifeTests.CreateRunner($"{disks.Path}/{lane}");
            while (left.TryDequeue(out var one))
            {
                foreach (var life in ListSteps(one))
                    steps.Enqueue((life, await runner.RunAsync(life, TrialKind.First, default)));
            }
        }));

        steps.ToList().ForEach(step => features.Add(step.Life, step.Outcome));
        Assert.That(
            steps.Where(step => step.Outcome.IsUnsupported || step.Outcome[LifeOutcome.Violations].Count > 0)
                .Select(step => $"{step.Life}: {step.Outcome}"),
            Is.Empty);
        Assert.That(features.AddTo(new("base", "candidate", 1)).Doubts, Is.Empty);
    }

    [TestCase("log-entries-forgotten", "BSR+, rotate-raft, write, retire-raft,", "retired-key-needed")]
    [TestCase("retirement-not-stored", "BSRC+, rotate-storage, write, retire-storage prepared", "retired-key-kept")]
    [TestCase("retired-writers-kept", "BSRC+, rotate-storage, write, retire-storage prepared", "registry-stray")]
    [TestCase("old-versions-skipped", "BS+, fill, fill", "rewrite-incomplete")]
    [TestCase("snapshots-forgotten", "BSRC+, rotate-storage, rewrite, retire-storage", "retired-key-needed")]
    [TestCase("only-leader-asked", "PBSR, rotate-storage, wait, rewrite leader, retire", "retired-key-needed")]
    [TestCase("old-sidecar-kept", OldKeysRewrapped, "former-key-copied")]
    [TestCase("rewrap-skips-old-keys", OldKeysRewrapped, "rewrap-incomplete")]
    [TestCase("rewrap-resets-epochs", OldKeysRewrapped, LifeViolations.Stops)]
    [TestCase("rewrap-unchecked", "PBSR, restart both-keks, restart old-kek, rewrap", LifeViolations.Stops)]
    [TestCase("write-budget-ignored", "BS+, restart budgeted", LifeViolations.BudgetExceeded)]
    [TestCase("resume-skips-batch", $"{Filled}, rewrite across kill", "rewrite-incomplete")]
    [TestCase("old-versions-get-newest", "B+, fill all, enable-storage, write, rewrite", LifeViolations.RowChanged)]
    [TestCase("old-versions-uncounted", "N+, bootstrap, enable-storage, overwrite", "retired-key-needed")]
    [TestCase("absent-learner-skipped", "PBSR, stop-follower, rotate-storage, rewrite leader", "retired-key-needed")]
    [TestCase("scan-skips-lookalikes", "N+, fill all", "row-changed: a scan of raw keys in !encryption|writers|")]
    [TestCase("leader-trusted", "VBSR, hold pause enable-storage", LifeViolations.Unconfirmed)]
    [TestCase("status-before-fence", "VBSR, hold append rotate-storage send election", LifeViolations.StaleStatus)]
    public async Task A_case_finds_a_planted_bug_without_a_base(string defect, string beginning, string violation)
    {
        using var disks = TemporaryFolder.Create("lives");
        await using var runner = LiveWindowTests.CreateRunner(disks.Path, defect);
        var one = FeatureLives.All.Concat(GuardTable.Cases)
            .First(one => one.Text.StartsWith(beginning, StringComparison.Ordinal));

        var found = new List<string>();
        foreach (var life in ListSteps(one))
            found.AddRange((await runner.RunAsync(life, TrialKind.First, default))[LifeOutcome.Violations]);

        Assert.That(found, Has.Some.StartsWith(violation));
    }

    private static IEnumerable<Life> ListSteps(GuardCase one) =>
        one.Life.ListPrefixes(after: one.Phase.Depth).Where(life => !life.IsStopped);
}
