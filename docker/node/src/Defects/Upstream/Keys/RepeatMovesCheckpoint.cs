using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;
using Elastickv.Node.Snapshots;

namespace Elastickv.Node.Defects.Upstream.Keys;

/// <summary>
/// Defect: a repeated rotation is an entry of its own, which moves the sidecar's index. A follower that passes it by
/// snapshot has every key and serves, but the snapshot's checkpoint refuses each later start.
/// </summary>
internal sealed class RepeatMovesCheckpoint() : Plantable("U-147")
{
    public override IEnumerable<string> Wraps => [nameof(SnapshotSteps.Judge)];

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Admin = seams.Admin with { ProposesRepeats = true },
        Snapshots = seams.Snapshots with
        {
            Judge = (snapshot, cipher) => cipher is not null && HasSameKeys(snapshot, cipher.Sidecar)
                ? null
                : seams.Snapshots.Judge(snapshot, cipher),
        },
    };

    private static bool HasSameKeys(FsmSnapshot snapshot, Sidecar sidecar) =>
        snapshot.Header.Checkpoint is { } checkpoint
        && checkpoint == SidecarCheckpoint.Of(sidecar with { RaftAppliedIndex = checkpoint.Index });
}
