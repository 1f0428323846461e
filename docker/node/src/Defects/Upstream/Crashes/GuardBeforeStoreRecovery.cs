using Elastickv.Node.Configuration;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Writers;

namespace Elastickv.Node.Defects.Upstream.Crashes;

/// <summary>
/// Defect: after a crash during a snapshot install, startup checks the writer registry before renaming the store back.
/// It finds no registration and refuses to start.
/// </summary>
internal sealed class GuardBeforeStoreRecovery() : Defect("U-85", "U-85")
{
    public override string Summary => "A node that crashes between the renames of a snapshot install cannot restart.";

    public override Detector FoundBy => new("crash-sweep", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Snapshots = seams.Snapshots with { PrepareStore = StoreSwap.Run },
        Start = seams.Start with { CheckStore = Check, RecoverStore = StoreSwap.Recover },
    };

    private static void Check(string store, NodeOptions options)
    {
        // Upstream's newcomers and restores have a store. This node's get theirs from a snapshot.
        if (Directory.Exists(store) || !options.IsDefaultGroup || options.SidecarPath.Length == 0
            || Directory.GetDirectories(options.DataDirectory, $"{Path.GetFileName(store)}-*").Length == 0
            || NodeSeams.Correct.Sidecar(options.SidecarPath).Read() is not { StorageEnvelopeActive: true } sidecar)
            return;
        var error = new EncryptionException(EncryptionError.LocalEpochRollback)
        {
            Facts = new ErrorFacts.MissingRow(NodeIdentity.Of(options.RaftId).FullId, sidecar.ActiveStorage),
        };
        throw new RefusalException(UpstreamErrorText.Refusal(error, options.SidecarPath));
    }
}
