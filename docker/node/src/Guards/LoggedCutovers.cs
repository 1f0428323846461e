using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Raft;
using Elastickv.Node.StateMachine.Entries;

namespace Elastickv.Node.Guards;

/// <summary>
/// Checks the sidecar against the cutover markers in the Raft log, which may be newer than any snapshot header.
/// </summary>
internal static class LoggedCutovers
{
    /// <summary>
    /// Returns the index of a cutover entry that the sidecar should reflect, given its applied index, but does not.
    /// Returns null if there is none.
    /// </summary>
    public static ulong? FindContradiction(Sidecar sidecar, ulong applied, IEnumerable<Entry> entries)
    {
        // The sidecar's own record of the marker outlasts the log.
        if (sidecar is { StorageEnvelopeActive: false, StorageEnvelopeCutoverIndex: not 0 and var marker })
            return marker;
        // A marker has no effect unless its key is active. A key that is active now has been so since it came.
        var active = new Dictionary<Purpose, uint>
        {
            [Purpose.Storage] = sidecar.ActiveStorage,
            [Purpose.Raft] = sidecar.ActiveRaft,
        };
        foreach (var entry in entries.TakeWhile(entry => entry.Index <= Math.Min(applied, sidecar.RaftAppliedIndex)))
        {
            var payload = ProposalFraming.FindPayload(entry).Span;
            if (payload is [(byte)Opcode.Bootstrap, ..] && BootstrapEntry.Decode(payload) is var first)
                (active[Purpose.Storage], active[Purpose.Raft]) = (first.StorageDekId, first.RaftDekId);
            if (payload is not [(byte)Opcode.Rotation, ..])
                continue;
            var change = RotationEntry.Decode(payload);
            if (change.Subtag == RotationSubtag.RotateDek)
                active[change.Purpose] = change.DekId;
            else if (IsMissing(sidecar, change.Subtag, entry.Index) && change.DekId == active[change.Purpose])
                return entry.Index;
        }

        return null;
    }

    private static bool IsMissing(Sidecar sidecar, RotationSubtag marker, ulong index) => marker switch
    {
        RotationSubtag.EnableStorageEnvelope => !sidecar.StorageEnvelopeActive,
        RotationSubtag.EnableRaftEnvelope => sidecar.RaftEnvelopeCutoverIndex != index,
        _ => false,
    };
}
