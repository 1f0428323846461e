using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>
/// A sidecar's nonce epochs, recorded when it was removed (<see cref="RunNote.SidecarLost"/>) or rebuilt
/// (<see cref="RunNote.SidecarRebuilt"/>). This may be the only evidence that a node owned an epoch, because nodes
/// encrypt before their registration commits (spec §5.6).
/// </summary>
/// <param name="Happened">The timeline event.</param>
/// <param name="Epochs">Each key with the node's epoch under it.</param>
/// <param name="Applied">The sidecar's <c>raft_applied_index</c>; null in runs that were stored before it was noted.</param>
internal sealed record NotedSidecar(RunEvent Happened, string RaftId, ImmutableSortedDictionary<uint, ushort> Epochs, ulong? Applied)
{
    /// <summary>Returns the sidecars recorded by timeline notes with the given name, in order.</summary>
    public static IEnumerable<NotedSidecar> In(IEnumerable<RunEvent> timeline, string note) => timeline
        .Where(happened => happened.Kind == RunEventKind.Note && happened.Name == note)
        .Select(Read)
        .OfType<NotedSidecar>();

    private static NotedSidecar? Read(RunEvent happened) =>
        happened.Data is SidecarObserved seen ? new NotedSidecar(happened, seen.RaftId, seen.Epochs, seen.Applied) : null;
}
