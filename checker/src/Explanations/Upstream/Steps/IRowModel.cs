namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>The requests on one group of keys, and what their rows mean.</summary>
internal interface IRowModel
{
    IReadOnlyList<ClientStep> Steps { get; }

    /// <summary>
    /// Whether the node may make this change unasked, as when it merges rows or removes expired ones.
    /// </summary>
    /// <param name="before">The rows before.</param>
    /// <param name="after">The rows afterwards.</param>
    /// <param name="time">When it happened at the latest, in nanoseconds of the run.</param>
    bool IsInvisible(RowSet before, RowSet after, long time);
}
