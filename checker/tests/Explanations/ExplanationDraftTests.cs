using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

internal sealed class ExplanationDraftTests
{
    private const long SecondWrite = 2;
    private const long StaleRead = 4;

    [TestCase("pause", 14.5, "known")]
    [TestCase("partition-leader", 16, "known")]
    [TestCase("kill", 14.5, "new")]
    [TestCase("pause", 40, "new")]
    public void A_draft_has_the_triggers_of_all_its_runs(string fault, double time, string label) => Assert.That(
        ReadStale(fault, time).Explain([.. Draft(ReadStale("pause", 14.5), ReadStale("partition-leader", 15))]).Labels(),
        Is.EqualTo(label));

    [Test]
    public void A_draft_has_no_trigger_if_the_bug_once_occurred_without_a_fault() => Assert.That(
        ReadStale("kill", 40).Explain([.. Draft(ReadStale("pause", 14.5), ReadStale("pause", 8))]).Labels(),
        Is.EqualTo("known"));

    [TestCase("pause", "known")]
    [TestCase("kill", "new")]
    public void A_draft_names_only_the_nearest_fault(string fault, string label) => Assert.That(
        ReadStale(fault, 14.5).Explain([.. Draft(ReadStale("pause", 14.5).Fault(6, 7, "kill", "n1"))]).Labels(),
        Is.EqualTo(label));

    [Test]
    public void A_draft_prefers_the_fault_that_all_its_runs_share() => Assert.That(
        Draft(ReadStale("pause", 14.5).Fault(6, 7, "kill", "n1"), ReadStale("kill", 14.5))
            .Cast<FindingsExplanation>().Single().When!.Name,
        Is.EqualTo(["kill"]));

    [Test]
    public void A_draft_with_a_request_file_names_no_fault_and_accepts_as_many_findings_as_were_seen()
    {
        var run = ReadStale("pause", 14.5);
        var seen = new CauseOccurrence(run.Explain().Causes.Single(), run.Run.Timeline) { Requests = "bug.txt" };

        var draft = (FindingsExplanation)ExplanationDraft.Create([seen], _ => DraftBounds.Narrow).Single();

        Assert.That((draft.When, draft.AtMost), Is.EqualTo(((IssueTrigger?)null, 1)));
    }

    [TestCase("r", StaleRead, "known")]
    [TestCase("r", SecondWrite, "known new")]
    [TestCase("other", StaleRead, "known new")]
    public void A_disk_finding_is_known_only_if_the_read_that_it_cites_is_explained(string key, long proof, string labels)
    {
        var run = ReadStale("pause", 14.5);
        var row = new Finding("stale-value", "") { Key = key, Capture = CaptureLabel.Final, Operations = [0, proof] };

        var verdict = Explaining.Explain(run.Run, new ExplainedIssue("K-1", "K-1", Draft(run)), new DiskChecker(row));

        Assert.That(verdict.Labels(), Is.EqualTo(labels));
    }

    [TestCase("r", true, "known")]
    [TestCase("r", false, "known new")]
    [TestCase("other", true, "known new")]
    public void A_repeated_write_explains_stale_reads_only_of_its_key(string key, bool withEffects, string labels)
    {
        var row = new Finding("value-twice", "") { Key = key, Capture = CaptureLabel.Final };
        var twice = new FindingsExplanation { Signature = ["write-twice"], WithEffects = withEffects };

        var verdict = Explaining.Explain(ReadStale("pause", 8).Run, new("K-1", "K-1", [twice]), new DiskChecker(row));

        Assert.That(verdict.Labels(), Is.EqualTo(labels));
    }

    [TestCase("data/n2/fsm.db-restore-27/000009.sst", ExpectedResult = true)]
    [TestCase("data/n1/fsm.db-migrate-1/000005.sst", ExpectedResult = false)]
    public bool The_draft_of_a_leak_among_other_files_covers_only_folders_of_its_kind(string file)
    {
        var leak = new Finding("canary-leak", "") { Node = "n1", File = "data/n1/fsm.db-restore-1/000005.sst" };
        var cause = new RunSketch().Found("canary-scan", leak).Causes().Single();

        var draft = (FindingsExplanation)ExplanationDraft.Create([new(cause, [])], _ => DraftBounds.Narrow).Single();

        return UserPatterns.Get(draft.File!).IsMatch(file);
    }

    private static ImmutableArray<IssueExplanation> Draft(params RunSketch[] runs) => ExplanationDraft.Create(
        [.. runs.Select(run => new CauseOccurrence(run.Explain().Causes.Single(), run.Run.Timeline))],
        _ => DraftBounds.Narrow);

    private static RunSketch ReadStale(string fault, double time)
    {
        var sketch = new RunSketch().Fault(10, 14, fault, "n1");
        sketch.Call(2, "n1", "write", "r", value: "1");
        sketch.Call(4, "n1", "write", "r", value: "2");
        sketch.Call(time, "n1", "read", "r", value: "1");
        return sketch;
    }

    private sealed class DiskChecker(Finding finding) : IChecker
    {
        public string Name => "envelopes";

        public CheckResult Check(RunRecord run, CancellationToken cancellationToken) =>
            new(Name, Verdict.Invalid, [finding], ImmutableSortedDictionary<string, long>.Empty);
    }
}
