using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Twins;

/// <summary>Turns a comparison's differences into report items, one for each probable bug.</summary>
/// <param name="node">The build that the commands name; null for the project's.</param>
internal sealed class TwinItems(TwinReport report, RunSubject? node = null)
{
    /// <summary>Lists the failures, and then the differences that pass.</summary>
    public List<ReportItem> List() =>
    [
        .. report.ListBugs().Select(bug => Describe(bug[0]) with
        {
            Symptoms = [.. bug.Skip(1).Select(Describe)],
            WrongCommands = [.. bug.Select(DifferenceGroups.FindWrongCommand).OfType<string>()],
        }),
    ];

    private ReportItem Describe(TwinDifference difference)
    {
        var fails = report.Fails(difference);
        var text = difference.Returns is { } id ? $"{id} is back: {difference.Cause}" : difference.Cause;
        string[] options = node is null ? [] : [.. ReplayCommand.Options(node with { Previous = null })];
        return new(fails ? "failed" : report.Label(difference), text, fails ? Tone.Bad : Tone.Warning)
        {
            Steps = difference.Requests,
            Diagram = LifeDiagram.Create(difference, report),
            Contrast = Compare(difference),
            Meaning = difference switch
            {
                { Wrong: { } reason, MayBeIntended: false } => $"This is wrong, because {reason.TrimEnd('.')}.",
                { ConfirmedBy: { } referee } => $"The {report.Candidate} node agrees with {referee}.",
                _ => null,
            },
            Evidence = difference.Evidence,
            Files = difference.EvidenceFolder is { } files ? Path.Join(report.Folder, files) : null,
            Notes = difference.AlsoIn.IsEmpty
                ? []
                : [$"The same change shows in: {string.Join(", ", difference.AlsoIn)}"],
            Command = report.LocateReproduction(difference) is { } file
                ? ShellWords.Join(["elastickv-jepsen", "repro", file, .. options])
                : null,
            Remedy = report.FindRemedy(difference),
        };
    }

    private Contrast Compare(TwinDifference difference)
    {
        if (difference.Actual is { } actual)
            return new(difference.Expected, actual);

        // A life may have no base, and a base that fixes nothing has nothing to add to the violation.
        if (difference is { Operation: LifeDiagram.Violations, Fixes: null })
            return new(difference.Expected ?? "no violation after the last step", difference.Candidate);
        var field = difference.IsOfLife ? $"{difference.Operation}: " : "";
        return new(difference.Expected ?? field + difference.Baseline, field + difference.Candidate)
        {
            Sources = (report.Baseline, report.Candidate),
            IsAccepted = !report.Fails(difference) || difference.SharedExit is not null,
        };
    }
}
