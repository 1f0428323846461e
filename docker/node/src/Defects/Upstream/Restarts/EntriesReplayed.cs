using Elastickv.Node.Configuration;
using Elastickv.Node.Encryption;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Writers;

namespace Elastickv.Node.Defects.Upstream.Restarts;

/// <summary>
/// Upstream's store advances its applied index with client writes only, so each start applies the entries after the
/// last write again. A bootstrap among them resets the epoch to 0; a registration that a later one has overtaken
/// halts the node. This node replays nothing twice, so the defect computes that outcome from the log.
/// </summary>
internal sealed class EntriesReplayed() : Defect("encryption-entries-replayed", "U-05")
{
    public override string Summary =>
        "A node cannot restart if no client has written since the bootstrap, or since two registrations of the same "
        + "node.";

    public override Detector FoundBy => new("restart-after-bootstrap", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Start = seams.Start with { CheckReplay = Check } };

    private static void Check(StartState start)
    {
        var highest = new Dictionary<(uint Key, ulong Node), ushort>();
        EncryptionException? first = null;
        foreach (var (index, payload) in AfterLastWrite(start))
        {
            if ((Opcode)payload[0] == Opcode.Bootstrap && start.Sidecar.IsBootstrapped)
            {
                // A second bootstrap halts the node when it is applied, before any guard runs.
                if (Rebootstrap(start, BootstrapEntry.Decode(payload)) is not { } reset)
                    return;
                first ??= reset;
            }

            if ((Opcode)payload[0] != Opcode.Registration)
                continue;
            var writer = RegistrationEntry.Decode(payload);
            highest.TryAdd((writer.DekId, writer.FullNodeId), writer.LocalEpoch);
            var latest = highest[(writer.DekId, writer.FullNodeId)];
            if (latest > writer.LocalEpoch && IsSealing(start, writer, index))
                first = WriterRegistry.Rollback(writer, latest);
        }

        if (first is not null)
            throw new RefusalException(UpstreamErrorText.Refusal(first, start.SidecarPath));
    }

    /// <summary>The committed entries after the last client write and the newest snapshot, newest first.</summary>
    private static IEnumerable<(ulong Index, byte[] Payload)> AfterLastWrite(StartState start) => CommittedEntries
        .After(start, start.SnapshotIndex)
        .TakeWhile(entry => entry.Payload is [not ((byte)Opcode.Single or (byte)Opcode.Batch), ..]);

    /// <summary>Upstream registers under a key only once the envelope of its purpose is on.</summary>
    private static bool IsSealing(StartState start, Registration writer, ulong index) =>
        writer.DekId == start.Sidecar.ActiveStorage
            ? start.Sidecar.StorageEnvelopeActive && index > start.Sidecar.StorageEnvelopeCutoverIndex
            : start.Sidecar.RaftEnvelopeCutoverIndex != 0 && index > start.Sidecar.RaftEnvelopeCutoverIndex;

    /// <returns>Null if the sidecar has other keys.</returns>
    private static EncryptionException? Rebootstrap(StartState start, BootstrapEntry entry)
    {
        var isKnown = start.Sidecar.Keys.TryGetValue(entry.StorageDekId, out var key)
            && key.Wrapped.AsSpan().SequenceEqual(entry.WrappedStorage.AsSpan());
        return !isKnown ? null : new EncryptionException(EncryptionError.LocalEpochRollback)
        {
            Facts = new ErrorFacts.StaleEpoch(start.Identity.FullId, entry.StorageDekId, 0, 0, IsRaised: true),
        };
    }
}
