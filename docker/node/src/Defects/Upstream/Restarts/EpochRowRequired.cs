using System.Collections.Immutable;
using Elastickv.Node.Configuration;
using Elastickv.Node.Defects.Upstream.Keys;
using Elastickv.Node.Encryption;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Writers;

namespace Elastickv.Node.Defects.Upstream.Restarts;

/// <summary>
/// Defect: a node that stops just after a storage key rotation cannot restart. Startup requires a writer registration
/// under the new key, which is made up to a second after the rotation.
/// </summary>
internal sealed class EpochRowRequired() : Defect("epoch-row-required", "U-06")
{
    public override string Summary =>
        "A node that stops after a storage key rotation, before it has registered under the new key, cannot restart.";

    public override Detector FoundBy => new("restart-after-rotation", "refusals");

    public override IEnumerable<Defect> Includes => [new StrangersRegistered()];

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Start = seams.Start with { CheckRegistry = Check }, RegistersAtOnce = false };

    private static void Check(StartState start)
    {
        var key = start.Sidecar.ActiveStorage;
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
