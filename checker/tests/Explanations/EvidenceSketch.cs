using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

/// <summary>Gives an explanation a run and findings of the test's choice, without running a checker.</summary>
internal static class EvidenceSketch
{
    public static CheckResult Result(params Finding[] findings) => new(
        "c",
        findings.Length == 0 ? Verdict.Valid : findings.All(one => one.IsDoubt) ? Verdict.Unknown : Verdict.Invalid,
        [.. findings],
        ImmutableSortedDictionary<string, long>.Empty);

    public static RunEvidence ToEvidence(this RunRecord run, params Finding[] findings) =>
        new(run, [Result(findings)], run.RequestOf ?? ClientRequest.Of);

    public static ExplanationContext ApplyEntry(this RunRecord run, IssueExplanation entry, params Finding[] findings)
    {
        var context = new ExplanationContext(run.ToEvidence(findings), new("K-1", "K-1", [entry]));
        context.Apply(entry);
        return context;
    }
}
