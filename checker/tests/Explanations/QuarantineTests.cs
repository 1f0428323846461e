using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

internal sealed class QuarantineTests
{
    private static readonly ExplainedIssue Area = new("K-1", "K-1", []) { Quarantines = ["envelopes"] };
    private static readonly Finding Lost = new("lost-version", "") { Key = "l67" };

    [Test]
    public void A_quarantined_violation_is_stored_as_not_tested()
    {
        using var file = new MemoryStream();
        VerdictFile.Write(Check("envelopes", [Area], Lost), file);
        var verdict = VerdictFile.Read(new MemoryStream(file.ToArray()), "verdict.json");

        var (left, gap) = (verdict.Remaining.Single(), verdict.NotTested.Single());
        Assert.That((verdict.Labels(), left.Verdict), Is.EqualTo(("known", Verdict.Unknown)));
        Assert.That(left.Findings.Single().Issue, Is.EqualTo("K-1"));
        Assert.That((gap.Reason, gap.Name, gap.Issue), Is.EqualTo((UntestedReason.Quarantined, "envelopes", "K-1")));
        Assert.That(verdict.Issues.Single().Quarantined, Is.EqualTo(["envelopes"]));
    }

    [Test]
    public void A_quarantine_does_not_cover_other_checkers() =>
        Assert.That(Check("durable", [Area], Lost).Labels(), Is.EqualTo("new"));

    [Test]
    public void Only_consistency_and_availability_are_covered(
        [Values("clear-after-cutover", "nonce-reused", "key-leak", "envelope-broken", "died", "a-new-kind")]
        string kind)
    {
        var verdict = Check("envelopes", [Area], Lost, new Finding(kind, "") { Key = "l67", Node = "n1", Time = 1 });

        Assert.That(verdict.Labels(), Is.EqualTo("known new"));
        Assert.That(verdict.Remaining.Single().Violations.Single().Kind, Is.EqualTo(kind));
    }

    [Test]
    public void An_explanation_takes_precedence_over_a_quarantine()
    {
        var exact = new ExplainedIssue("K-2", "K-2", [new FindingsExplanation { Signature = ["write-lost"] }]);

        var verdict = Check("envelopes", [Area, exact], Lost);

        Assert.That(verdict.Causes.Single().Known, Is.EqualTo("K-2"));
        Assert.That(verdict.Remaining.Single().Verdict, Is.EqualTo(Verdict.Valid));
    }

    [TestCase("part-missing", ExpectedResult = "K-1")]
    [TestCase("not-reached", ExpectedResult = "K-1")]
    [TestCase("unreadable", ExpectedResult = null)]
    [TestCase("control-dark", ExpectedResult = null)]
    public string? Only_inconclusive_findings_caused_by_lost_writes_belong_to_the_issue(string kind) =>
        Check("envelopes", [Area], Lost, new Finding(kind, "") { Key = "d0", IsDoubt = true })
            .Remaining.Single().Findings.Single(finding => finding.Kind == kind).Issue;

    private static RunVerdict Check(string checker, ImmutableArray<ExplainedIssue> issues, params Finding[] findings)
    {
        var result =
            new CheckResult(checker, Verdict.Invalid, [.. findings], ImmutableSortedDictionary<string, long>.Empty);
        return new SecondCheck(new RunSketch().Run, (_, _) => result)
            .Apply(new RunVerdict([result]), issues, CancellationToken.None);
    }
}
