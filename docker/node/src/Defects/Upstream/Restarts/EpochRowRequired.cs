using Elastickv.Node.Configuration;
using Elastickv.Node.Encryption;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Writers;

namespace Elastickv.Node.Defects.Upstream.Restarts;

/// <summary>
/// The start guard wants a registry row under the active storage key, but a node registers under a new key only at
/// its next poll, up to a second after the rotation.
/// </summary>
internal sealed class EpochRowRequired() : Defect("epoch-row-required", "U-06")
{
    public override string Summary =>
        "A node that stops after a storage key rotation, before it has registered under the new key, cannot restart.";

    public override Detector FoundBy => new("restart-after-rotation", "refusals");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Start = seams.Start with { CheckRegistry = Check }, RegistersAtOnce = false };

    private static void Check(StartState start)
    {
        var key = start.Sidecar.ActiveStorage;
        var row = WriterRegistry.Find(start.Rows, key, start.Identity.Id16);
        if (!start.Sidecar.StorageEnvelopeActive || row is not null)
            return;
        var error = new EncryptionException(EncryptionError.LocalEpochRollback)
        {
            Facts = new ErrorFacts.MissingRow(start.Identity.FullId, key),
        };
        throw new RefusalException(UpstreamErrorText.Refusal(error, start.SidecarPath));
    }
}
