using System.Collections.Immutable;
using Elastickv.Node.Configuration;
using Elastickv.Node.Encryption;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Writers;

namespace Elastickv.Node.Defects.Upstream.Restarts;

/// <summary>Upstream's refusal of a start without a registry row, in which several of its bugs end.</summary>
internal static class RegistryRowGuard
{
    /// <exception cref="RefusalException">Values are encrypted, and the node has no row under the key.</exception>
    public static void Require(StartState start, uint key)
    {
        var row = WriterRegistry.Find(start.Rows, key, start.Identity.Id16);
        if (!start.Sidecar.StorageEnvelopeActive || row is not null || IsRegisteredInLog(start, key))
            return;
        var error = new EncryptionException(EncryptionError.LocalEpochRollback)
        {
            Facts = new ErrorFacts.MissingRow(start.Identity.FullId, key),
        };
        throw new RefusalException(UpstreamErrorText.Refusal(error, start.SidecarPath));
    }

    /// <summary>
    /// Checks whether a committed but unapplied entry registers this node as a writer. Needed because this store,
    /// unlike upstream's, can lose recent rows in a power failure.
    /// </summary>
    private static bool IsRegisteredInLog(StartState start, uint key) => CommittedEntries
        .After(start, start.Rows.AppliedIndex)
        .SelectMany(entry => Registrations(entry.Payload))
        .Any(writer => writer.DekId == key && writer.FullNodeId == start.Identity.FullId);

    private static ImmutableArray<Registration> Registrations(byte[] payload) => payload switch
    {
        [(byte)Opcode.Registration, ..] => [RegistrationEntry.Decode(payload)],
        [(byte)Opcode.Bootstrap, ..] => BootstrapEntry.Decode(payload).Writers,
        [(byte)Opcode.Rotation, ..] => [RotationEntry.Decode(payload).Proposer],
        _ => [],
    };
}
