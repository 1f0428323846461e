using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

[TestFixture]
internal sealed class GuardTableTests
{
    private static readonly Dictionary<string, GuardCase> Rows = GuardTable.Cases.ToDictionary(one => one.Text);

    private static IEnumerable<string> Recorded => RecordedGuards.Cases.Select(one => one.Key);

    [Test]
    public void Each_recorded_case_has_a_row_or_a_reason()
    {
        var missing = Recorded.Where(text => !Rows.ContainsKey(RecordedGuards.Translate(text))).ToList();

        Assert.That(Recorded.Count(), Is.EqualTo(454));
        Assert.That(
            missing.Where(text => !RecordedGuards.LeftOut.Any(one => RecordedGuards.Matches(text, one.Pattern))),
            Is.Empty);
        Assert.That(missing, Has.Count.EqualTo(6));
    }

    [Test]
    public void Every_recorded_violation_is_attributed()
    {
        var all = Recorded.Select(text => (text, Row: Rows.GetValueOrDefault(RecordedGuards.Translate(text))))
            .Where(one => one.Row is { Life.IsPair: false })
            .SelectMany(one => RecordedGuards.ListOutcomes(one.text, one.Row!))
            .SelectMany(one => one.Outcome[LifeOutcome.Violations], (one, found) => (one.Life, Violation: found))
            .ToList();

        Assert.That(all, Has.Count.GreaterThan(15));
        Assert.That(
            string.Join(
                '\n', all.Where(one => LifeBugs.Find(KnownIssueFile.ShippedIssues, one.Life, one.Violation) is null)),
            Is.Empty);
    }

    [Test]
    public void A_recorded_halt_is_U_56_only_if_a_call_caused_it()
    {
        var halts = Recorded.Select(text => (text, Row: Rows.GetValueOrDefault(RecordedGuards.Translate(text))))
            .Where(one => one.Row is { Life.IsPair: false }
                && RecordedGuards.Matches(one.text, "(who|epoch|key|size|dek)="))
            .SelectMany(one => RecordedGuards.ListOutcomes(one.text, one.Row!), (one, step) => (one.text, step))
            .Where(one => one.step.Outcome.HasExit).ToList();
        var issue = KnownIssueFile.ShippedIssues.Single(one => one.Id == "U-56");

        Assert.That(halts, Has.Count.GreaterThan(40));
        Assert.That(
            halts.Where(one => LifeBugs.Find([issue], one.step.Life, $"stops: {one.step.Outcome.Exit}") is not null
                == RecordedGuards.Matches(one.text, "torn|n2 short|n1 twin|add who=twin|start rotating|raft epoch=9"))
                .Select(one => $"{one.step.Life}: {one.step.Outcome.Exit}"),
            Is.Empty);
    }

    [TestCase("BSR, sidecar blank, start", LifeViolations.ClearStore, "U-12")]
    [TestCase("BSRCK, set active.storage 0, start", LifeViolations.ClearStore, "U-127")]
    [TestCase("BR, set raft_envelope_cutover_index 0, start", LifeViolations.ClearLog, "U-57")]
    [TestCase("B, start groups", LifeViolations.LostPut, "U-120")]
    [TestCase("N, start, call bootstrap raft-dek=1, call enable-storage, call enable-raft, write",
        "raft-nonce-reused", "U-126")]
    [TestCase("BSR, sidecar stale-tmp, start", LifeViolations.ClearStore, null)]
    [TestCase("BSR, kek link, start", LifeViolations.Unreadable, null)]
    [TestCase("BSRCK, set version 1, start", LifeViolations.ClearLog, null)]
    [TestCase("BSR, sidecar blocked, start, repair", "stops: open keys.json.tmp: is a directory", null)]
    public void A_bug_excuses_only_its_own_cases(string text, string violation, string? id) =>
        Assert.That(LifeBugs.Find(KnownIssueFile.ShippedIssues, Rows[text].Life, violation)?.Id, Is.EqualTo(id));

    [TestCase("pair, bootstrap, stop-follower, rotate-raft, snapshot, recover, recover", ExpectedResult = "U-11")]
    [TestCase("cluster, bootstrap, absent rotate-raft snapshot, restart-follower", ExpectedResult = "U-11")]
    [TestCase(
        "cluster, bootstrap, rotate-raft, absent repeat rotate-raft snapshot, restart-follower",
        ExpectedResult = "U-147")]
    [TestCase("pair, bootstrap, rotate-raft, stop-follower, snapshot, recover, recover", ExpectedResult = null)]
    [TestCase("pair, bootstrap, stop-follower, restart, rotate-raft, snapshot, recover", ExpectedResult = null)]
    public string? A_checkpoint_may_disagree_only_after_a_missed_key_change(string life) => LifeBugs.Find(
        KnownIssueFile.ShippedIssues, Life.Parse(life), "stops: snapshot checkpoint disagrees with sidecar")?.Id;

    [Test]
    public void Each_case_can_be_written_as_a_life() => Assert.That(
        GuardTable.Cases.Select(one => $"{Life.Parse($"{one.Life}")}"),
        Is.EqualTo(Rows.Values.Select(one => $"{one.Life}")));

    [TestCase("call add who=n2", ExpectedResult = "add")]
    [TestCase("no-space call rotate-raft", ExpectedResult = "rotate-raft")]
    [TestCase("bootstrap other-ids", ExpectedResult = "bootstrap")]
    public string A_cause_names_the_call_of_a_step(string step) => LifeSteps.Find(step).Subject;

    [TestCase("BSR, kek missing, start", ExpectedResult = true)]
    [TestCase("BSR, kek link, start", ExpectedResult = false)]
    [TestCase("BSR, sidecar loop, start, repair", ExpectedResult = false)]
    [TestCase("N, start, call bootstrap size=59", ExpectedResult = true)]
    [TestCase("BSR+, call rotate-raft edges=0, write, start", ExpectedResult = false)]
    public bool A_node_may_stop_only_after_a_fault_that_is_not_repaired(string text) => Rows[text].Life.IsDamaged;
}
