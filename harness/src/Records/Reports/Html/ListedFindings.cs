using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>
/// The findings shown in an HTML report. Always includes each cause's first finding, even one from a node's log or the
/// known-issue recheck.
/// </summary>
internal sealed class ListedFindings
{
    private readonly RunOutcome _outcome;
    private readonly HashSet<(string Checker, string Kind, string? Place)> _remaining;

    public ListedFindings(RunVerdict verdict)
    {
        _outcome = new OutcomePolicy().Decide(verdict);
        _remaining =
        [
            .. from result in OutcomePolicy.Remaining(verdict)
               from finding in result.Findings
               select (result.Checker, finding.Kind, finding.File ?? finding.Key),
        ];
        All =
        [
            .. from result in verdict.Results
               from finding in result.Findings.Take(PageFinding.MostPerChecker)
               select (result.Checker, finding with { IsDoubt = finding.IsDoubt || result.Verdict != Verdict.Invalid }),
        ];
        foreach (var proof in verdict.Causes.Select(cause => cause.First).Where(proof => IndexOf(proof) < 0))
        {
            var source = verdict.Results.Concat(verdict.Remaining)
                .FirstOrDefault(result => result.Findings.Any(finding => finding.Kind == proof.Kind));
            All.Add((source?.Checker ?? "causes", proof with { IsDoubt = verdict.Verdict != Verdict.Invalid }));
        }
    }

    public List<(string Checker, Finding Finding)> All { get; }

    public int IndexOf(Finding finding) => All.FindIndex(listed => Identify(listed.Finding) == Identify(finding));

    /// <summary>
    /// Returns the ids of the known issues that can account for a finding; none if it is new. A verdict keeps only the
    /// first finding of each issue, so the others are matched by what their cause has in common with them.
    /// </summary>
    public List<string> FindIssues(string checker, Finding finding)
    {
        if (!IsKnown(checker, finding))
            return [];
        var signature = Signatures.Of(MechanismCatalogue.Of(finding.Kind), finding);
        Predicate<Cause>[] signs =
        [
            cause => Identify(cause.First) == Identify(finding),
            cause => cause.Parts.Any(part => part.Checker == checker),
            cause => finding.Key is { } key && cause.Keys.Contains(key),
            cause => cause.Parts.Any(part => part.Signature == signature),
        ];
        var likeliest = signs.Aggregate(
            _outcome.KnownCauses.ToList(), (left, sign) => left.FindAll(sign) is [_, ..] fitting ? fitting : left);
        return [.. likeliest.Select(cause => CauseIdentity.Of(cause).Key).Distinct(StringComparer.Ordinal)];
    }

    /// <summary>
    /// Checks whether known issues explain a finding. In a run with new failure causes, returns false if the same file
    /// or key has an unexplained finding of the same kind.
    /// </summary>
    private bool IsKnown(string checker, Finding finding) => !finding.IsDoubt && !_outcome.KnownCauses.IsEmpty
        && _outcome.NewCauses.All(cause => Identify(cause.First) != Identify(finding)
            && !_remaining.Contains((checker, finding.Kind, finding.File ?? finding.Key)));

    private static (string, string?, string?, string?, long?) Identify(Finding finding) =>
        (finding.Message, finding.Node, finding.Capture, finding.File, finding.Offset);
}
