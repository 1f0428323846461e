using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>
/// The findings of a report. The proof of every cause is among them, even if it comes from a node's log or from the
/// check that follows the explanations of known issues.
/// </summary>
internal sealed class ListedFindings
{
    public ListedFindings(RunVerdict verdict)
    {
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

    private static (string, string?, string?, string?, long?) Identify(Finding finding) =>
        (finding.Message, finding.Node, finding.Capture, finding.File, finding.Offset);
}
