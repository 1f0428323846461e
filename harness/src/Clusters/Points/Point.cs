using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Harness.Clusters.Points;

/// <summary>A statement before which an instrumented node can sleep or kill itself.</summary>
/// <param name="Id">Its row in the table, from 0. Any edit changes it.</param>
/// <param name="Function">Its function, as <c>FILE:FUNCTION</c>.</param>
/// <param name="Range">Its extent as a Go coverage profile has it: <c>LINE.COLUMN,LINE.COLUMN</c>.</param>
/// <param name="LineHash">The <see cref="PointTable.HashLine"/> of its first line.</param>
internal sealed record Point(int Id, PointSite Site, string Function, int LastLine, string Range, string LineHash)
{
    public bool IsDiskCall { get; init; }

    public bool HandlesError { get; init; }

    public bool IsEntry { get; init; }

    /// <summary>Whether the point marks a <c>case</c> clause.</summary>
    public bool IsClause { get; init; }

    public int Column { get; init; }

    /// <summary>
    /// The last line of the statement including its function literals, or of the whole function for an entry point.
    /// </summary>
    public int EndLine { get; init; } = LastLine;
}
