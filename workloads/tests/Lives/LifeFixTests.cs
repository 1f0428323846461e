using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Workloads.Lives;
using static Elastickv.Jepsen.Workloads.Tests.Lives.FakeBuilds;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

[TestFixture]
internal sealed class LifeFixTests
{
    private const string ShortKey = "exits: kek-unwrap rotation DEK: wrapped DEK is bytes";

    [Test]
    public async Task A_fix_of_U_06_may_not_switch_off_its_guard([Values] bool isCareful, [Values] bool isRecorded)
    {
        var old = When(life => life.Has("delete store+log") || IsTrigger(life), LifeOutcome.Status, NoRow);
        var careful = When(life => life.Has("delete store+log"), LifeOutcome.Status, NoRow);

        var report = await CompareAsync(old, isCareful ? careful : Correct, listed: "U-06", isRecorded: isRecorded);

        string[] labels = isCareful ? ["fixes U-06"] : ["fixes U-06", "failed"];
        Assert.That(report.Differences.Select(report.Label), Is.EquivalentTo(labels));

        static bool IsTrigger(Life life) => life is { Step.IsStart: true, Parent.LeavesRegistrationOpen: true };
    }

    [TestCase("delete sidecar+log", "exits: the sidecar is missing", ExpectedResult = true)]
    [TestCase("delete sidecar+log", LifeOutcome.Runs, ExpectedResult = false)]
    [TestCase("delete log", "exits: the sidecar is missing", ExpectedResult = false)]
    public bool A_fix_may_refuse_its_own_trigger_sooner_but_not_accept_it(string damage, string status)
    {
        var bugs = new LifeBugs([], []) { Gone = [Find("U-12")] };

        return bugs.IsOutcomeOfFix(new(
            Life.Parse($"lone, bootstrap, {damage}"),
            new LifeOutcome().Add(LifeOutcome.Status, "exits: the log is missing"),
            new LifeOutcome().Add(LifeOutcome.Status, status)));
    }

    [TestCase("pair, restart without enabled, bootstrap", ExpectedResult = true)]
    [TestCase("pair, bootstrap, restart without enabled", ExpectedResult = false)]
    public bool A_fix_of_U_55_may_spare_an_incapable_member_its_halt(string life)
    {
        var bugs = new LifeBugs([], []) { Gone = [Find("U-55")] };

        return bugs.IsOutcomeOfFix(new(
            Life.Parse(life),
            new LifeOutcome().Add(LifeOutcome.Status, "exits: KEK not configured on this node"),
            new LifeOutcome().Add(LifeOutcome.Status, LifeOutcome.Runs)));
    }

    [TestCase(LifeOutcome.Runs)]
    [TestCase("exits: the log is missing")]
    public void A_fix_may_not_crash_at_its_own_trigger(string before)
    {
        var bugs = new LifeBugs([], []) { Gone = [Find("U-12")] };
        var crashed = new LifeOutcome { HasCrashed = true }.Add(LifeOutcome.Status, "exits: panic: nil map");
        var old = new LifeOutcome().Add(LifeOutcome.Status, before);
        var life = Life.Parse("lone, bootstrap, delete sidecar+log");

        Assert.That(bugs.IsOutcomeOfFix(new(life, old, crashed)), Is.False);
    }

    [TestCase(LifeViolations.ClearLog, "U-18 is back")]
    [TestCase(LifeViolations.StorageNonce, "failed")]
    public async Task A_fix_of_U_18_must_hold_in_every_phase(string left, string label)
    {
        var old =
            When(life => life.Has("join") || life.Has("replace"), LifeOutcome.Violations, LifeViolations.ClearStore);
        var partial = When(life => life.Has("replace") && life.Stage == "BSR", LifeOutcome.Violations, left);

        var report = await CompareAsync(old, partial, listed: "U-18");

        Assert.That(report.Differences.Where(report.Fails).Select(report.Label), Is.EqualTo([label]));
        Assert.That(report.Differences.Select(report.Label), Has.One.Contains("U-18"));
    }

    [TestCase("U-12", "delete sidecar, undo", ExpectedResult = true)]
    [TestCase("U-15", "restart without sidecarPath, restart", ExpectedResult = true)]
    [TestCase("U-12", "delete sidecar", ExpectedResult = false)]
    [TestCase("U-12", "delete log, undo", ExpectedResult = false)]
    public bool A_fix_may_let_a_repaired_node_run_that_the_bug_had_ruined(string id, string steps)
    {
        var life = Life.Parse($"lone, bootstrap, enable-raft, write, {steps}");
        var old = new LifeOutcome().Add(LifeOutcome.Status, "exits: an entry is damaged").Complete(life);
        var now = new LifeOutcome().Add(LifeOutcome.Status, LifeOutcome.Runs).Complete(life);
        var bugs = new LifeBugs([], []) { Gone = [Find(id)] };

        return bugs.IsOutcomeOfFix(new(life, old, now));
    }

    [TestCase("call rotate-storage size=59", ShortKey, true, ExpectedResult = true)]
    [TestCase("call rotate-storage size=59", ShortKey, false, ExpectedResult = false)]
    [TestCase("sidecar blocked, call rotate-storage", ShortKey, true, ExpectedResult = false)]
    [TestCase("sidecar torn, call register who=n2", "exits: parse sidecar", true, ExpectedResult = false)]
    public bool A_recorded_fix_may_end_a_halt_that_its_entry_lists(string steps, string halt, bool isRecorded)
    {
        var life = Life.Parse($"lone, bootstrap, {steps}");
        var old = new LifeOutcome().Add(LifeOutcome.Status, halt).Complete(life);
        var now = new LifeOutcome().Add(LifeOutcome.Status, LifeOutcome.Runs).Complete(life);
        KnownIssue[] listed = [Find("U-56")];

        return (isRecorded ? new LifeBugs([], listed) : new LifeBugs(listed, [])).IsOutcomeOfFix(new(life, old, now));
    }

    [TestCase(true, false, "exits: refused", ExpectedResult = true)]
    [TestCase(true, false, LifeOutcome.Runs, ExpectedResult = false)]
    [TestCase(false, true, "exits: refused", ExpectedResult = false)]
    [TestCase(false, false, "exits: refused", ExpectedResult = false)]
    [TestCase(true, true, "exits: refused", ExpectedResult = false)]
    public bool A_fix_of_U_16_excuses_only_a_refusal_that_no_longer_changes_the_sidecar(
        bool didChange, bool doesChange, string status)
    {
        var life = Life.Parse("lone, bootstrap, write, stop, entry register cut 1, start");

        return new LifeBugs([], [Find("U-16")])
            .IsOutcomeOfFix(new(life, End("exits: refused", didChange), End(status, doesChange)));

        static LifeOutcome End(string status, bool changes) => new LifeOutcome().Add(LifeOutcome.Status, status)
            .Add(LifeOutcome.Leftovers, changes ? [LifeOutcome.ChangedByStart] : []);
    }

    private static KnownIssue Find(string id) => KnownIssueFile.ShippedIssues.Single(issue => issue.Id == id);
}
