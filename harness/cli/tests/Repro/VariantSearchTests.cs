using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Reproductions;

namespace Elastickv.Jepsen.Cli.Tests.Repro;

[TestFixture]
internal sealed class VariantSearchTests
{
    private const string Rolled = "lone, bootstrap, enable-storage, enable-raft, write";

    [TestCase("U-126", "lone, write, call bootstrap dek=2")]
    [TestCase("U-126", "lone, bootstrap, write, call rotate-raft dek=1")]
    [TestCase("U-126", $"{Rolled}, call rotate-storage dek=2")]
    [TestCase("U-127", "lone, bootstrap, write, stop, set active.storage 0, start")]
    [TestCase("U-127", $"{Rolled}, set active.storage 0")]
    [TestCase("U-129", "lone, bootstrap, enable-storage, write, sidecar blocked, call enable-raft, repair")]
    [TestCase("U-118", $"{Rolled}, old store @3, retry")]
    [TestCase("U-119", "pair, bootstrap, enable-storage, delete sidecar+store")]
    [TestCase("U-05", "lone, bootstrap, enable-storage, restart")]
    public void A_bad_step_is_moved_to_each_phase_call_and_state_of_the_node(string id, string variant) => Assert.That(
        LifeBugs.ListShortest([Find(id)]).SelectMany(LifeVariants.List).Select(one => $"{one.Bad}"),
        Has.Member(variant));

    [Test]
    public void An_argument_of_a_writer_goes_to_each_call_that_fits_the_phase() => Assert.That(
        LifeVariants.List(Life.Parse("lone, bootstrap, call register epoch=9")).Where(one => one.Before.Depth < 2)
            .Select(one => one.Bad.Step.Subject).Distinct(StringComparer.Ordinal),
        Is.EquivalentTo(["bootstrap", "enable-storage", "enable-raft", "rotate-storage", "rotate-raft", "register"]));

    [Test]
    public void Each_shortest_life_has_variants_that_can_be_continued() => Assert.That(
        LifeBugs.ListShortest(KnownIssueFile.ShippedIssues).Select(life => LifeVariants.List(life)
            .SelectMany(one => LifeVariants.ListCalls(one.Bad), (one, call) => LifeVariants.Continue(one.Bad, call))
            .Count(whole => whole.Step.Writes)),
        Has.All.InRange(1, 100));

    /// <summary>The first two are partial fixes of the real node.</summary>
    [TestCase("U-126", "rotate-raft dek=1.*enable-raft, write", LifeViolations.RaftNonce, true)]
    [TestCase("U-127", "enable-storage.*write, set active.storage 0, rotate-raft, write", "cleartext-in-store", true)]
    [TestCase("U-127", "set active.storage 0", LifeViolations.LostSet, false)]
    [TestCase("U-127", "rotate-raft, write", LifeViolations.ClearStore, false)]
    [TestCase("U-05", "rotate-storage.*restart", "stops: writer-registry has no row", false)]
    public async Task Only_a_listed_effect_of_the_bad_steps_that_no_other_bug_lists_counts(
        string id, string lives, string violation, bool isThere)
    {
        await using var runner = new FakeRunner(lives, LifeOutcome.Violations, violation);

        var failed = await SearchAsync(id, runner);

        Assert.That(runner.Hits, Is.Positive);
        Assert.That(failed?.Violation, Is.EqualTo(isThere ? violation : null));
        Assert.That(failed?.Steps.Select(step => step.Life.Depth) ?? [], Is.EqualTo(failed?.Life.ListPrefixes()
            .Select(life => life.Depth) ?? []));
    }

    [TestCase("enable-storage.*call enable-raft$", "local_epoch is not ahead of registry", null)]
    [TestCase("enable-storage.*, repair$", "local_epoch is not ahead of registry", """{"status":"runs"}""")]
    [TestCase("enable-storage.*, repair$", "another error", null)]
    public async Task An_exit_needs_the_trigger_and_the_message(string lives, string exit, string? expected)
    {
        await using var runner = new FakeRunner(lives, LifeOutcome.Status, LifeOutcome.Exits + exit);

        var file = (await SearchAsync("U-129", runner))?.ToDifference("").Reproduction;

        Assert.That(runner.Hits, Is.Positive);
        Assert.That(file is null ? null : RequestFile.Parse(file, "f").Rows[^1].Expected, Is.EqualTo(expected));
    }

    private static KnownIssue Find(string id) => KnownIssueFile.ShippedIssues.Single(issue => issue.Id == id);

    private static async Task<FailedLife?> SearchAsync(string id, ILifeRunner runner)
    {
        using var queue = FakeMachine.OpenQueue();
        await using var lanes = new LifeLanes(queue, _ => new(null, runner), builds: 1) { MaxLanes = 1 };
        return await new VariantSearch(Find(id), LifeBugs.ListShortest([Find(id)]), KnownIssueFile.ShippedIssues)
            .RunAsync(lanes, CancellationToken.None);
    }

    /// <summary>Gives one fact to the lives that match a pattern.</summary>
    private sealed class FakeRunner(string lives, string field, string fact) : ILifeRunner
    {
        public int Hits { get; private set; }

        public Task<LifeOutcome> RunAsync(Life life, TrialKind kind, CancellationToken stop)
        {
            var isHit = Regex.IsMatch($"{life}", lives, RegexOptions.None, TimeSpan.FromMinutes(1));
            Hits += isHit ? 1 : 0;
            return Task.FromResult(new LifeOutcome().Add(field, isHit ? [fact] : []));
        }

        public Task StopAsync(CancellationToken stop) => Task.CompletedTask;

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
