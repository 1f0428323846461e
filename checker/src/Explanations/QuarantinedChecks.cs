using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Attributes a checker's unexplained violations to the known issue that declares the checker unreliable. The
/// attribution is unproven, so the check becomes at best inconclusive.
/// </summary>
internal static class QuarantinedChecks
{
    public static CheckResult Apply(List<ExplanationContext> contexts, CheckResult result)
    {
        if (contexts.Find(one => one.Issue.Quarantines.Contains(result.Checker)) is not { } context)
            return result;

        // A key whose only write was lost leaves no row, which a disk checker can only suspect.
        var id = context.Issue.Id;
        result = Attribute(result, id, doubt => doubt.Is(EvidenceKinds.PartMissing) && doubt.Key is not null);

        // Where the log proves a race that no issue lists, the violation is known to be another bug.
        var unlisted = result.Findings.Where(finding => IssueExplanation.IsRace(finding.Diagnosis))
            .Select(finding => finding.Key)
            .ToHashSet(StringComparer.Ordinal);
        var violations = result.Violations.ToLookup(finding =>
            !unlisted.Contains(finding.Key) && CanCover(finding, context.Evidence.OperationsOf(finding)));
        var (covered, left) = (violations[true].ToList(), violations[false].ToList());
        if (left.Find(finding => !unlisted.Contains(finding.Key)) is { } beyond)
            context.Decline($"a quarantine covers only consistency and availability, not {beyond.Kind}");
        if (covered.Count == 0)
            return result;

        context.Explained.AddRange(covered);
        context.Count(covered.Count, covered.Count + left.Count, $"findings of {result.Checker} by quarantine");
        var why = $"it found violations, and known issue {id} spoils it in this kind of plan";
        var doubt = new Finding(CoverageKinds.Quarantined, $"Not tested: {result.Checker}: {why}.")
        {
            IsDoubt = true,
            Subject = result.Checker,
            Issue = id,
        };

        // Wrong replies also keep a workload from showing its witnesses. Other doubts have nothing to do with the bug.
        var gaps = result.NotTested
            .Select(gap => gap.Reason == UntestedReason.NotReached ? gap with { Issue = id } : gap)
            .Append(new Untested(UntestedReason.Quarantined, result.Checker, why) { Issue = id });
        var doubts =
            Attribute(result, id, other => other.Kind == CoverageKinds.NotReached).Findings.Where(other => other.IsDoubt);
        return result with
        {
            Verdict = left.Count > 0 ? Verdict.Invalid : Verdict.Unknown,
            Findings = [.. left, doubt, .. doubts],
            NotTested = [.. gaps],
        };
    }

    /// <summary>Checks whether a violation may be set aside without proof of its cause.</summary>
    public static bool CanCover(Finding finding, IEnumerable<Operation> replies) =>
        KindCatalogue.Of(finding.Kind).CanBeQuarantined && !IssueExplanation.IsRace(finding.Diagnosis)
        && !replies.Any(reply => DecryptionFailures.Matches(reply.Error));

    /// <summary>Returns the checkers whose violations were made inconclusive by an issue's quarantine.</summary>
    public static ImmutableArray<string> FindCheckers(IEnumerable<CheckResult> results, string issue) =>
    [
        .. from result in results
           where result.NotTested.Any(gap => gap.Reason == UntestedReason.Quarantined && gap.Issue == issue)
           select result.Checker,
    ];

    private static CheckResult Attribute(CheckResult result, string issue, Predicate<Finding> follows) => result with
    {
        Findings = [.. result.Findings.Select(one => one.IsDoubt && follows(one) ? one with { Issue = issue } : one)],
    };
}
