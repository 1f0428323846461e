using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;
using static Elastickv.Jepsen.Checker.Tests.Explanations.EvidenceSketch;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

/// <summary>What a verdict says about a known issue: its cause, its signs, and why it did not apply.</summary>
internal sealed class IssueReportTests
{
    private static readonly Finding Stale = new("stale-read", "") { Key = "b", Node = "n2", Operations = [1] };
    private static readonly Finding Reused = new("nonce-reused", "") { Key = "a", Node = "n1", Capture = "final" };

    [TestCase("unavailable not-linearizable keeps-failing nonce-reused", ExpectedResult = "nonce-reused")]
    [TestCase("not-linearizable keeps-failing", ExpectedResult = "keeps-failing")]
    public string A_known_cause_is_named_by_its_most_specific_finding(string kinds)
    {
        var findings = kinds.Split(' ')
            .Select((kind, at) => new Finding(kind, "") { Key = kind, Time = RunSketch.At(at * 100) }).ToArray();

        var cause = Check(Result(findings), Excuse(kinds.Split(' '))).Causes.Single();

        Assert.That(cause.Keys, Is.Ordered);
        return cause.Mechanism;
    }

    [TestCase(1, ExpectedResult = new[] { false, true })]
    [TestCase(9, ExpectedResult = new[] { true, false })]
    public bool[] Known_and_new_causes_are_listed_in_order_of_time(int second) =>
    [
        .. Check(Result(Stale, new("key-leak", "") { Time = RunSketch.At(second) }), Excuse("stale-read"))
            .Causes.Select(cause => cause.Known is not null),
    ];

    [TestCase("n1", "disk failed", ExpectedResult = "known")]
    [TestCase("n2", "disk failed", ExpectedResult = "known new")]
    [TestCase("n1", "cipher: message authentication failed", ExpectedResult = "known new")]
    public string A_known_stop_hides_only_differently_worded_errors_of_its_own_node(string node, string error)
    {
        var sketch = new RunSketch().Exit(40, "n1", "it is known")
            .Log(node, "2026/01/01 00:00:00 ready", $"2026/01/01 00:00:05 shutting down due to error err=\"{error}\"");
        var outage = new Finding("unavailable", "") { Node = node, Time = RunSketch.At(41) };

        return Explaining.Explain(
            sketch.Run, new("K-1", "K-1", [new NodeDownExplanation { Error = "is known" }, Excuse("unavailable")]),
            new Reporting(outage)).Labels();
    }

    [TestCase("writer registry", "registry lacks writer", true)]
    [TestCase("writer registry has nothing", "registry lacks writer", true)]
    [TestCase("writer registry has nothing more", "registry lacks writer", false)]
    [TestCase("writer unknown", "registry lacks writer", false)]
    [TestCase("registry lacks writer", "registry lacks writer", false)]
    public void A_near_match_needs_two_words_and_half_of_the_known_error(string known, string error, bool isNear)
    {
        var context = new RunSketch().Run.ApplyEntry(
            Excuse($"keeps-failing: {known}"), new Finding("keeps-failing", "") { Variant = error });

        Assert.That(context.Outcome.Declined, Has.Length.EqualTo(isNear ? 1 : 0));
    }

    [TestCase(1, ExpectedResult = 1)]
    [TestCase(3, ExpectedResult = 0)]
    public int Only_a_cited_failure_is_a_near_match(long cited) => Fail("registry lacks writer").Run
        .ApplyEntry(new FailuresExplanation("other|writer registry"), Stale with { Operations = [cited] })
        .Outcome.Declined.Length;

    [Test]
    public void A_known_stop_reports_its_missing_trigger_or_evidence([Values] bool isTriggered)
    {
        var verdict = new RunSketch().Start(isTriggered ? 9 : 1, "n1").Exit(10, "n1", "known").Explain(
            new NodeDownExplanation
            {
                Error = "known",
                Proof = StopProof.EmptyLog,
                When = new(TriggerEvent.Start) { Seconds = 2 },
            });

        var gaps = verdict.NotTested.Where(gap => gap.StoppedNode == "n1").ToList();
        Assert.That((gaps.Count, verdict.Issues[0].Declined.Length), Is.EqualTo(isTriggered ? (1, 0) : (0, 1)));
        gaps.Select(gap => gap.Why).Concat(verdict.Issues[0].Declined).AssertSnapshot();
    }

    [TestCase("locked", 4, 20, true)]
    [TestCase("locked", 1, 20, false)]
    [TestCase("other", 4, 20, false)]
    [TestCase("other", 4, 5, true)]
    public void A_failure_is_a_sign_of_an_issue_only_within_the_trigger_window(string error, int start, int election, bool isSign)
    {
        var entry = new FailuresExplanation("locked")
        {
            When = new(TriggerEvent.Start) { Seconds = 2 },
            ShownBy = new(TriggerEvent.Elected),
        };

        var sign = IssueSigns.Find(Fail(error).Start(start, "n1").Elect(election, "n1").Run.ApplyEntry(entry));

        Assert.That(sign is not null, Is.EqualTo(isSign));
        new[] { sign }.AssertSnapshot();
    }

    [Test]
    public void Counts_of_one_unit_are_added_and_the_disks_are_a_sign()
    {
        var context = new RunSketch().Run.ApplyEntry(Excuse("other"));
        context.HasDiskEvidence = true;
        context.Count(1, 9, "reads");
        context.Count(2, 7, "reads");
        context.Count(1, 5, "writes");

        Assert.That(context.Outcome.Excused[0], Is.EqualTo(new ExcusedEvidence(3, 9, "reads")));
        Assert.That(IssueSigns.Find(context), Is.EqualTo("the disks show it"));
    }

    [TestCase(false, ExpectedResult = 1)]
    [TestCase(true, ExpectedResult = 0)]
    public int Requests_count_as_the_trigger_only_for_failures_without_another_trigger(bool needsStart) => Fail("other")
        .Run.ApplyEntry(new FailuresExplanation("locked") { When = needsStart ? new(TriggerEvent.Start) : null })
        .Outcome.Triggers;

    [Test]
    public void A_reason_for_declining_is_shown_only_beside_a_violation([Values] bool isProvoked)
    {
        var late = Excuse("stale-read") with { When = new(TriggerEvent.Start) };

        var verdict = Check(
            Result(Stale),
            new("K-1", "K-1", [late]) { IsProvoked = isProvoked },
            new("K-2", "K-2", [Excuse("stale-read")]));

        Assert.That(
            verdict.Issues.Where(one => one.Id == "K-1").Select(one => one.Declined.Length + one.Excused.Length),
            isProvoked ? Is.EqualTo([0]) : Is.Empty);
    }

    private static RunSketch Fail(string error)
    {
        var sketch = new RunSketch();
        sketch.Call(5, "n1", "write", "k", error);
        return sketch;
    }

    private static FindingsExplanation Excuse(params string[] signatures) => new() { Signature = [.. signatures] };

    private static RunVerdict Check(CheckResult result, IssueExplanation entry) =>
        Check(result, new ExplainedIssue("K-1", "K-1", [entry]));

    private static RunVerdict Check(CheckResult result, params ExplainedIssue[] issues)
    {
        var sketch = new RunSketch();
        sketch.Call(5, "n2", "read", "b");
        return new SecondCheck(sketch.Run, (_, _) => result).Apply(new([result]), [.. issues]);
    }
}
