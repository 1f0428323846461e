using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Twins;

/// <summary>Turns a comparison's differences into report items, one for each change or probable bug.</summary>
/// <param name="node">The build that the commands name; null for the project's.</param>
internal sealed class TwinItems(TwinReport report, RunSubject? node = null)
{
    private const int MaxItems = 6;

    /// <summary>Lists the failures, and then the differences that pass.</summary>
    public List<ReportItem> List() =>
    [
        .. report.ListBugs().Select(bug => Describe(bug[0]) with
        {
            Symptoms = [.. bug.Skip(1).Select(Describe)],
            WrongCommands = [.. bug.Select(DifferenceGroups.FindWrongCommand).OfType<string>()],
        }),
    ];

    /// <summary>
    /// Ranks a failure. Without a violation, only an edited row that is served, an exit and a hang have no approval.
    /// </summary>
    private static Urgency Rank(TwinDifference difference) => difference switch
    {
        { Violation: { } one } when LifeViolations.Rank(one) < LifeViolations.Rank(LifeViolations.Stops) =>
            Urgency.Data,
        { Violation: { } one } when LifeViolations.Rank(one) <= LifeViolations.Rank(LifeViolations.NotServing) =>
            Urgency.Outage,
        { Violation: null, Approval: null, Returns: null } => difference.IsOfLife ? Urgency.Data : Urgency.Outage,
        _ => Urgency.Reply,
    };

    private static string? Explain(Direction? direction) => direction switch
    {
        Direction.Looser => "The base refuses this input. Approve only if that guard is meant to go.",
        Direction.Reworded => "Check that it is the same guard: the first may be gone, so that the next one refuses.",
        _ => null,
    };

    private static IEnumerable<string> ListNotes(TwinDifference difference)
    {
        if (difference is { IsOfLife: true, Items: [_, _, ..] items })
        {
            var more = items.Length > MaxItems ? $", and {items.Length - MaxItems} more" : "";
            yield return $"All cases: {string.Join(" | ", items.Take(MaxItems))}{more}";
        }

        if (!difference.AlsoIn.IsEmpty)
            yield return $"The same change shows in: {string.Join(", ", difference.AlsoIn)}";
    }

    private ReportItem Describe(TwinDifference difference)
    {
        var fails = report.Fails(difference);
        var text = difference.Returns is { } id ? $"{id} is back: {difference.Title}" : difference.Title;
        string[] options = node is null ? [] : [.. ReplayCommand.ReproOptions(node)];
        var label = fails && difference.Returns is not null ? "failed" : report.Label(difference);
        return new(label, text, fails ? Tone.Bad : Tone.Warning)
        {
            Urgency = label == ReportItem.Review ? Urgency.Expected : Rank(difference),
            Steps = difference.Requests,
            Diagram = LifeDiagram.Create(difference, report),
            Contrast = Compare(difference),
            Meaning = difference switch
            {
                { Excuse: { } reason } => $"It needs no approval, because {reason}.",
                { Wrong: { } reason, IsForReview: false } => $"This is wrong, because {reason.TrimEnd('.')}.",
                { ConfirmedBy: { } referee } => $"The {report.Candidate} node agrees with {referee}.",
                _ => label == ReportItem.Review ? Explain(difference.Direction) : null,
            },
            Evidence = difference.Evidence,
            Files = difference.EvidenceFolder is { } files ? Path.Join(report.Folder, files) : null,
            Notes = [.. ListNotes(difference)],
            Command = report.LocateReproduction(difference) is { } file
                ? ShellWords.Join(["elastickv-jepsen", "repro", file, .. options])
                : null,
            Remedy = report.FindRemedy(difference),
            Approval = fails && report.Baseline != TwinReport.Clear ? DescribeApproval(difference) : null,
        };
    }

    private string DescribeApproval(TwinDifference difference) => difference switch
    {
        { Approval: null } => ReportItem.NoApproval,
        { Line: null } => "If this change is intended, it can be approved. An earlier release wrote this result, so "
            + "compare again first.",
        { Line.Option: var option } => "If this change is intended, it can be approved"
            + (option is null ? "" : $" with {option}")
            + (report.FindHarm() is null ? "." : ", once the failures that cannot be approved are fixed."),
    };

    private Contrast Compare(TwinDifference difference)
    {
        if (difference.Actual is { } actual)
            return new(difference.Expected, actual);

        // A life may have no base, and a base that fixes nothing has nothing to add to the violation.
        if (difference is { Operation: LifeDiagram.Violations, Fixes: null })
            return new(difference.Expected ?? "no violation after the last step", difference.Candidate);
        var field = difference is { IsOfLife: true, Direction: null } ? $"{difference.Operation}: " : "";
        return new(difference.Expected ?? field + difference.Baseline, field + difference.Candidate)
        {
            Sources = (report.Baseline, report.Candidate),
            IsAccepted = !report.Fails(difference) || difference.SharedExit is not null
                || report.Label(difference) == ReportItem.Review,
        };
    }
}
