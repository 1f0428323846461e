using System.Buffers.Binary;
using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Raft;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Writers;

namespace Elastickv.Node.Guards;

/// <summary>
/// Detects a rolled-back sidecar from the nonce epochs that this node used in unapplied log entries. If the store was
/// rolled back too, only the log reveals this, and replay would reuse nonces.
/// </summary>
internal static class LoggedEpochs
{
    private const int KeyIdOffset = 2, NodeOffset = 6, EpochOffset = 8;

    /// <exception cref="EncryptionException"><see cref="EncryptionError.LocalEpochRollback"/>.</exception>
    public static void Require(
        Sidecar sidecar, Keystore keys, NodeIdentity node, ulong applied, IEnumerable<Entry> entries)
    {
        foreach (var entry in entries.Where(entry => entry.Index > Math.Max(applied, sidecar.RaftAppliedIndex)))
        {
            if (IsAhead(ProposalFraming.FindPayload(entry).Span, sidecar, keys, node))
            {
                throw new EncryptionException(
                    EncryptionError.LocalEpochRollback, $"log entry {entry.Index} has an epoch that the sidecar lacks");
            }
        }
    }

    private static bool IsAhead(ReadOnlySpan<byte> payload, Sidecar sidecar, Keystore keys, NodeIdentity node)
    {
        try
        {
            // No clear entry begins with the version and the flag of a raft envelope.
            if (payload is [1, 0, ..] && payload.Length >= RaftEnvelope.Overhead)
            {
                var key = sidecar.Keys.GetValueOrDefault(BinaryPrimitives.ReadUInt32BigEndian(payload[KeyIdOffset..]));
                if (BinaryPrimitives.ReadUInt16BigEndian(payload[NodeOffset..]) == node.Id16
                    && (sidecar.RaftEnvelopeCutoverIndex == 0
                        || !(key?.LocalEpoch >= BinaryPrimitives.ReadUInt16BigEndian(payload[EpochOffset..]))))
                    return true;
                payload = key is null ? [] : RaftEnvelope.Open(keys, payload);
            }

            return payload is [(byte)Opcode.Registration, ..] && RegistrationEntry.Decode(payload) is var writer
                && writer.FullNodeId == node.FullId
                && writer.LocalEpoch > (sidecar.Keys.GetValueOrDefault(writer.DekId)?.LocalEpoch ?? 0);
        }
        catch (EncryptionException)
        {
            // The replay reports a damaged entry.
            return false;
        }
    }
}
