using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Sidecars;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>
/// The state of a sidecar that was removed or rebuilt, and so appears in no disk capture
/// (<see cref="RunNote.SidecarLost"/>, <see cref="RunNote.SidecarRebuilt"/>).
/// </summary>
/// <param name="Epochs">The node's epoch under each key.</param>
/// <param name="Applied">The sidecar's <c>raft_applied_index</c>; null in early runs, which did not record it.</param>
[EventType("sidecar-observed")]
internal sealed record SidecarObserved(string RaftId, ImmutableSortedDictionary<uint, ushort> Epochs, ulong? Applied)
    : EventData
{
    public static SidecarObserved Of(string raftId, Sidecar sidecar) =>
        new(raftId, sidecar.Keys.ToImmutableSortedDictionary(key => key.Key, key => key.Value.LocalEpoch), sidecar.RaftAppliedIndex);

    public override string Describe() =>
        $"{RaftId}: {string.Join(", ", Epochs.Select(key => $"{key.Key}={key.Value}"))}"
        + (Applied is null ? "" : $"; applied {Applied}");
}
