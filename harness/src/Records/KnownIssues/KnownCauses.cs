using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>Tells which causes are known issues, and what that changes.</summary>
public static class KnownCauses
{
    private static readonly ImmutableArray<string> NodeNotes = [RunNote.Node, "driver", "commit"];

    /// <summary>The same causes, those that are known with the name of their issue. Nothing is left out.</summary>
    public static ImmutableArray<Cause> Name(ImmutableArray<Cause> causes, ImmutableArray<KnownIssue> issues, ImmutableArray<RunEvent> timeline)
    {
        var expected = Expected(issues, timeline);
        return [.. causes.Select(cause => cause with { Known = expected.FirstOrDefault(issue => issue.Explains(cause))?.ToString() })];
    }

    /// <summary>The issues that the nodes of a run are known to have.</summary>
    public static ImmutableArray<KnownIssue> Expected(ImmutableArray<KnownIssue> issues, ImmutableArray<RunEvent> timeline)
    {
        var node = string.Join('\n', timeline.Where(happened => happened.Kind == RunEventKind.Note && NodeNotes.Contains(happened.Name)).Select(happened => happened.Detail));
        return [.. issues.Where(issue => issue.IsExpectedOf(node))];
    }

    /// <summary>What a run avoids, each item with the id of its issue.</summary>
    /// <param name="issues">The known issues.</param>
    /// <param name="node">Text that identifies the node under test: its binary or image, and its commit.</param>
    /// <param name="scenario">The scenario of the run, or null. The issues that it shows are not avoided.</param>
    public static ImmutableArray<Avoidance> Avoidances(ImmutableArray<KnownIssue> issues, string node, string? scenario) =>
    [
        .. from issue in issues
           where issue.Avoid is not null && issue.IsExpectedOf(node) && (scenario is null || issue.Scenario != scenario)
           select issue.Avoid! with { Issue = issue.Id },
    ];

    /// <summary>The verdict for those who accept what is known: if there is nothing else, what is left is valid, or unknown where something could not be judged.</summary>
    public static Verdict Accept(RunVerdict verdict) =>
        verdict.Verdict == Verdict.Invalid && !verdict.Causes.IsEmpty && verdict.Causes.All(cause => cause.Known is not null)
            ? verdict.Results.Select(result => result.Verdict).Where(answer => answer != Verdict.Invalid).Append(Verdict.Valid).Max()
            : verdict.Verdict;
}
