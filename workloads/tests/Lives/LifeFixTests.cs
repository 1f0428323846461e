using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Lives.Review;
using static Elastickv.Jepsen.Workloads.Tests.Lives.FakeBuilds;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

[TestFixture]
internal sealed class LifeFixTests
{
    private const string BehindRegistry = "exits: local_epoch is not ahead of registry last_seen for dek_id node";

    [Test]
    public async Task A_fix_of_U_06_may_not_switch_off_its_guard([Values] bool isCareful, [Values] bool isRecorded)
    {
        var old = When(life => life.Has("delete store+log") || IsTrigger(life), LifeOutcome.Status, NoRow);
        var careful = When(life => life.Has("delete store+log"), LifeOutcome.Status, NoRow);

        var report = await CompareAsync(old, isCareful ? careful : Correct, listed: "U-06", isRecorded: isRecorded);

        string[] labels = isCareful ? ["fixes U-06"] : ["fixes U-06", "review"];
        Assert.That(report.Differences.Select(report.Label).Where(label => label != "safer"), Is.EquivalentTo(labels));

        static bool IsTrigger(Life life) => life is { Step.IsStart: true, Parent.LeavesRegistrationOpen: true };
    }

    [TestCase(LifeViolations.ClearLog, "U-18 is back")]
    [TestCase(LifeViolations.StorageNonce, "failed")]
    public async Task A_fix_of_U_18_must_hold_in_every_phase(string left, string label)
    {
        var old =
            When(life => life.Has("join") || life.Has("replace"), LifeOutcome.Violations, LifeViolations.ClearStore);
        var partial =
            When(life => life.Has("replace") && life.Phase == LifePhase.Encrypted, LifeOutcome.Violations, left);

        var report = await CompareAsync(old, partial, listed: "U-18");

        Assert.That(report.Differences.Where(report.Fails).Select(report.Label), Is.EqualTo([label]));
        Assert.That(report.Differences.Select(report.Label), Has.One.Contains("U-18"));
    }

    [TestCase("U-12", "delete sidecar, undo", "exits: an entry is damaged", ExpectedResult = Direction.Safer)]
    [TestCase("U-12", "delete sidecar", "exits: an entry is damaged", ExpectedResult = Direction.Looser)]
    [TestCase("U-129", "old sidecar+store @1", BehindRegistry, ExpectedResult = Direction.Safer)]
    [TestCase("U-129", "edit torn", BehindRegistry, ExpectedResult = Direction.Looser)]
    [TestCase("U-12", "old sidecar+store @1", BehindRegistry, ExpectedResult = Direction.Looser)]
    public Direction A_fix_may_end_only_the_refusals_that_its_bug_causes(string id, string steps, string refusal)
    {
        var life = Life.Parse($"lone, bootstrap, enable-raft, write, {steps}");
        var old = new LifeOutcome().Add(LifeOutcome.Status, refusal).Complete(life);
        var now = new LifeOutcome().Add(LifeOutcome.Status, LifeOutcome.Runs).Complete(life);

        return Compare(new(life, old, now), new([], []) { Gone = [Find(id)] }).Single().Direction;
    }

    [TestCase(true, false, ExpectedResult = "U-16")]
    [TestCase(false, true, ExpectedResult = null)]
    public string? A_fix_of_U_16_explains_only_a_refusal_that_no_longer_changes_the_sidecar(bool did, bool does)
    {
        var life = Life.Parse("lone, bootstrap, write, stop, entry register cut 1, start");

        return Compare(new(life, Refuse(did), Refuse(does)), new([], [Find("U-16")])).Single().Fixes;

        static LifeOutcome Refuse(bool changes) => new LifeOutcome().Add(LifeOutcome.Status, "exits: refused")
            .Add(LifeOutcome.Leftovers, changes ? [LifeOutcome.ChangedByStart] : []);
    }

    [Test]
    public async Task A_reworded_exit_of_a_listed_bug_is_neither_a_fix_nor_a_violation()
    {
        var report = await CompareAsync(
            Refuse("unavailable due to compaction"), Refuse("gone by compaction"), listed: "U-04", isRecorded: false);

        Assert.That(report.Differences.Select(one => one.Direction), Is.EqualTo([Direction.Reworded]));

        static Build Refuse(string why) => When(
            life => life.Step.Name == "restart" && life.Has("snapshot"),
            LifeOutcome.Status,
            $"exits: requested index is {why}");
    }

    private static List<LifeChange> Compare(LifeTrial trial, LifeBugs bugs) =>
        StepComparison.List(trial, keysBefore: null, [], bugs);

    private static KnownIssue Find(string id) => KnownIssueFile.ShippedIssues.Single(issue => issue.Id == id);
}
