using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Records.Points;

/// <summary>The statement coverage of a code change.</summary>
/// <param name="OtherFiles">The changed source files without instrumentation points.</param>
internal sealed record ChangeReport(ImmutableArray<ChangedStatement> Statements, ImmutableArray<string> OtherFiles)
{
    /// <summary>The <c>--allow-skip</c> name that waives change coverage.</summary>
    public const string Subject = "change";

    /// <summary>The changed lines of instrumented files that belong to no statement, as <c>FILE:LINES</c>.</summary>
    public ImmutableArray<string> Unplaced { get; init; } = [];

    /// <summary>The changed functions that each run with a violation has executed, by its folder's label.</summary>
    public ImmutableDictionary<string, ImmutableArray<string>> FunctionsByRun { get; init; } = [];

    /// <summary>The changed functions that the scripted tests have executed between them.</summary>
    public ImmutableArray<string> ScriptedFunctions { get; init; } = [];

    public bool IsMissed() => !Statements.IsEmpty && !Statements.Any(statement => statement.Executed);

    public string Describe() => (Statements.IsEmpty, Unplaced.AddRange(OtherFiles)) switch
    {
        (true, []) => "the change has no statement in the node",
        (true, var places) => $"no point shows whether the change was executed: {places[0]}"
            + (places.Length > 1 ? $" and {places.Length - 1} more" : ""),
        _ => $"{Statements.Count(one => one.Executed)} of {Statements.Length} changed statements were executed",
    };

    /// <summary>
    /// Merges adjacent unexecuted statements into ranges. Error returns come first, also those within a longer range.
    /// </summary>
    public List<ChangedStatement> ListMissedRanges() =>
    [
        .. JoinRanges(statement => statement is { Executed: false, HandlesError: true }),
        .. JoinRanges(statement => !statement.Executed).Where(range => !range.HandlesError),
    ];

    public IEnumerable<string> ListLines()
    {
        yield return Describe();
        if (Statements.Sum(statement => statement.Sleeps) is > 0 and var sleeps)
            yield return $"nodes slept {sleeps} times before {Statements.Count(one => one.Sleeps > 0)} of them";
        else if (Statements.Any(statement => statement.Executed))
            yield return "no node slept before any of them, so delays have tested nothing";
        foreach (var range in ListMissedRanges())
        {
            var last = range.LastLine > range.Point.Line ? $"-{range.LastLine}" : "";
            var note = range.HandlesError ? " (handles an error)" : "";
            yield return $"not executed: {range.Point.File}:{range.Point.Line}{last}{note}";
        }

        foreach (var place in Unplaced)
            yield return $"not placed at a statement: {place}";
        foreach (var file in OtherFiles)
            yield return $"no points in the node: {file}";
    }

    public ChangeReport Merge(ChangeReport other) => this with
    {
        FunctionsByRun = FunctionsByRun.SetItems(other.FunctionsByRun),
        ScriptedFunctions = [.. ScriptedFunctions.Union(other.ScriptedFunctions, StringComparer.Ordinal)],
        Statements =
        [
            .. Statements.Concat(other.Statements).GroupBy(one => one.Point).Select(same => same.First() with
            {
                Executed = same.Any(statement => statement.Executed),
                Sleeps = same.Sum(statement => statement.Sleeps),
            }),
        ],
    };

    /// <summary>Merges adjacent selected statements. A range handles an error if all of its statements do.</summary>
    private IEnumerable<ChangedStatement> JoinRanges(Func<ChangedStatement, bool> isSelected)
    {
        var ranges = new List<ChangedStatement>();
        ChangedStatement? before = null;
        var ordered = Statements.OrderBy(one => one.Point.File, StringComparer.Ordinal).ThenBy(one => one.Point.Line);
        foreach (var next in ordered)
        {
            var continues = before is not null && isSelected(before) && before.Point.File == next.Point.File
                && next.Point.Line <= before.LastLine + 2;
            if (isSelected(next) && continues)
            {
                ranges[^1] = ranges[^1] with
                {
                    LastLine = Math.Max(ranges[^1].LastLine, next.LastLine),
                    HandlesError = ranges[^1].HandlesError && next.HandlesError,
                };
            }
            else if (isSelected(next))
            {
                ranges.Add(next);
            }

            before = next;
        }

        return ranges.DistinctBy(range => (range.Point.File, range.Point.Line));
    }
}
