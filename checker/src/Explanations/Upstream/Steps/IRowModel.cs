namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>A protocol model that relates the client requests on a group of keys to their stored rows.</summary>
internal interface IRowModel
{
    IReadOnlyList<ClientStep> Steps { get; }

    /// <summary>
    /// Checks whether a change is invisible to clients and so needs no request, such as merging rows or removing
    /// expired ones.
    /// </summary>
    /// <param name="time">When it happened at the latest, in nanoseconds of the run.</param>
    bool IsInvisible(RowSet before, RowSet after, long time);
}
