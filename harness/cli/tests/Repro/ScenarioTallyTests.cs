using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Tests.Repro;

[TestFixture]
internal sealed class ScenarioTallyTests
{
    private static readonly KnownIssue Issue =
        KnownIssueFile.ReadShipped().Single(issue => issue.Id == "U-06") with { Tries = 8 };

    private static readonly CheckResult Passed =
        new("durable", Verdict.Valid, [], ImmutableSortedDictionary<string, long>.Empty);

    [TestCase(2, false, Verdict.Valid, 4)]
    [TestCase(0, false, Verdict.Unknown, 3)]
    [TestCase(8, true, Verdict.Unknown, 3)]
    public void A_bug_counts_as_fixed_after_enough_triggers_without_a_sign(int triggers, bool hasSigns, Verdict verdict, int runs) =>
        Assert.That(
            Repeat(new RunVerdict([Passed]) { Issues = [new(Issue.Id) { Triggers = triggers, HasSigns = hasSigns }] }),
            Is.EqualTo((verdict, runs)));

    [TestCase("U-06 link", ExpectedResult = Verdict.Invalid)]
    [TestCase("U-45 link", ExpectedResult = Verdict.Valid)]
    [TestCase(null, ExpectedResult = Verdict.Unknown)]
    public Verdict A_cause_counts_by_its_id_and_not_by_its_signature(string? known)
    {
        var finding = new Finding("stale-read", "");
        return Repeat(new RunVerdict([Passed with { Verdict = Verdict.Invalid, Findings = [finding] }])
        {
            Causes = [new("stale-read", "", finding, 1) { Known = known, Signature = Issue.Signature[0] }],
            Issues = [new(Issue.Id) { Triggers = 8 }],
        }).Verdict;
    }

    [Test]
    public void Clean_runs_do_not_hide_an_earlier_failure_of_another_kind()
    {
        var (tally, finding) = (new ScenarioTally(Issue, runs: 1), new Finding("stale-read", ""));
        var clean = new RunVerdict([Passed]) { Issues = [new(Issue.Id) { Triggers = 8 }] };
        var failed = new RunVerdict([Passed with { Verdict = Verdict.Invalid, Findings = [finding] }])
        {
            Causes = [new("stale-read", "", finding, 1)],
        };

        var result = new[] { failed, clean, clean }.Select(run => tally.Add(run, [])).OfType<ReproResult>().First();

        Assert.That((result.Verdict, result.IsOtherFailure), Is.EqualTo((Verdict.Unknown, true)));
    }

    [Test]
    public void A_sign_shows_the_bug_in_the_old_build_of_a_proof()
    {
        var run = new RunVerdict([Passed]) { Issues = [new(Issue.Id) { HasSigns = true }] };

        Assert.That(new ScenarioTally(Issue, runs: null) { CountsSigns = true }.Add(run, [])?.ShowsBug, Is.True);
    }

    [Test]
    public void A_set_number_of_runs_also_needs_the_trigger() =>
        Assert.That(new ScenarioTally(Issue, runs: 1).Add(new RunVerdict([Passed]), []), Is.Null);

    [Test]
    public void A_fault_that_the_build_lacks_ends_the_search() => Assert.That(
        Repeat(new RunVerdict([Passed with { NotTested = [new(UntestedReason.Unsupported, "pause", "")] }])),
        Is.EqualTo((Verdict.Unknown, 1)));

    [TestCase(true, ExpectedResult = 1)]
    [TestCase(false, ExpectedResult = 3)]
    public int A_new_format_ends_the_search_at_once(bool hasLine)
    {
        var line = InventoryFile.Parse("""[{ "row": "_meta_new", "is": "replicated" }]""", "formats").Lines[^1];
        var finding = new Finding(EvidenceKinds.FormatVersion, "n1 has a row that the suite does not know")
        {
            Addition = hasLine ? line : null,
        };
        return Repeat(new RunVerdict([Passed with { Verdict = Verdict.Unknown, Findings = [finding] }])).Runs;
    }

    [TestCase("pause", ExpectedResult = Verdict.Unknown)]
    [TestCase("kill", ExpectedResult = Verdict.Valid)]
    public Verdict A_partly_avoided_fault_invalidates_a_run_only_if_it_was_skipped(string leftOut)
    {
        var coverage = Passed with
        {
            NotTested = [new(UntestedReason.Avoided, "pause", "not injected until the end of bootstrap")],
            Looked = Passed.Looked.Add(CoverageChecker.AvoidedCount(leftOut), 1),
        };
        return Repeat(new RunVerdict([coverage]) { Issues = [new(Issue.Id) { Triggers = 8 }] }).Verdict;
    }

    [TestCase("PartitionCount", ExpectedResult = true)]
    [TestCase("VisibilityTimeout", ExpectedResult = false)]
    public bool Only_counts_of_a_partitioned_queue_are_attempts_to_trigger_U32(string attribute) => KnownIssue
        .Pattern(KnownIssueFile.ReadShipped().Single(issue => issue.Id == "U-32").Try!.Operation!)
        .IsMatch($$"""ok [[CreateQueue {"{{attribute}}":"4"}] [Get {"ApproximateNumberOfMessages":"1"}]]""");

    private static (Verdict Verdict, int Runs) Repeat(RunVerdict run)
    {
        var tally = new ScenarioTally(Issue, runs: null);
        var (result, count) = Enumerable.Range(1, 20)
            .Select(number => (Result: tally.Add(run, ["pause"]), number))
            .First(step => step.Result is not null);
        return (result!.Verdict, count);
    }
}
