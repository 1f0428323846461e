using System.Collections.Immutable;
using System.ComponentModel;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Sidecars;

namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>
/// What the timeline keeps of a sidecar that no capture shows: one that the suite took from a node (<see cref="RunNote.SidecarLost"/>), and the one that the node made anew
/// (<see cref="RunNote.SidecarRebuilt"/>). A replica seals what it applies before its registration has come through the log (spec §5.6); once its sidecar is gone, nothing else tells that the
/// epoch was its own.
/// </summary>
/// <param name="Happened">The note.</param>
/// <param name="RaftId">Who the node is to its group.</param>
/// <param name="Epochs">Each key with the node's epoch under it.</param>
/// <param name="Applied">The sidecar's <c>raft_applied_index</c>; null in runs that were stored before it was noted.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record NotedSidecar(RunEvent Happened, string RaftId, ImmutableSortedDictionary<uint, ushort> Epochs, ulong? Applied)
{
    /// <summary>The detail of the note: <c>n1: 1=3, 2=0; applied 365</c>, each key with its epoch.</summary>
    public static string Describe(string raftId, Sidecar sidecar) => SidecarObserved.Of(raftId, sidecar).Describe();

    /// <summary>Those that notes of a name tell of, in their order.</summary>
    public static IEnumerable<NotedSidecar> In(IEnumerable<RunEvent> timeline, string note) => timeline
        .Where(happened => happened.Kind == RunEventKind.Note && happened.Name == note)
        .Select(Read)
        .OfType<NotedSidecar>();

    private static NotedSidecar? Read(RunEvent happened) =>
        happened.Data is SidecarObserved seen ? new NotedSidecar(happened, seen.RaftId, seen.Epochs, seen.Applied) : null;
}
