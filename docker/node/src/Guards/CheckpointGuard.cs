using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Sidecars;

namespace Elastickv.Node.Guards;

/// <summary>
/// Upstream's check that a sidecar is the one that its store and its newest snapshot have recorded. It finds a sidecar
/// that is stale or edited, however far the log is compacted.
/// </summary>
internal static class CheckpointGuard
{
    /// <param name="stored">The store's checkpoint.</param>
    /// <param name="snapshot">The checkpoint in the header of the snapshot at <paramref name="snapshotIndex"/>.</param>
    /// <exception cref="EncryptionException"><see cref="EncryptionError.SidecarBehindRaftLog"/>.</exception>
    public static void Require(
        Sidecar sidecar, SidecarCheckpoint stored, SidecarCheckpoint? snapshot, ulong snapshotIndex)
    {
        var own = SidecarCheckpoint.Of(sidecar);
        if (stored != snapshot && own.Index <= stored.Index && own != stored)
            throw Differs(isInSnapshot: false);

        // Index 0 is left to SidecarLag. Upstream trusts a sidecar that claims to be as new as the snapshot.
        if (snapshot is not null && own != snapshot && own.Index != 0
            && (own.Index < snapshotIndex || own.Index == snapshot.Index))
        {
            throw Differs(isInSnapshot: true);
        }
    }

    private static EncryptionException Differs(bool isInSnapshot) =>
        new(EncryptionError.SidecarBehindRaftLog, "it differs from its checkpoint")
        {
            Facts = new ErrorFacts.Checkpoint(isInSnapshot),
        };
}
