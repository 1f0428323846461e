using Elastickv.Node.Defects.Upstream.Keys;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Restarts;

/// <summary>
/// Defect: the startup check for a stale sidecar does not decrypt log entries, so it misses key changes made after Raft
/// encryption is enabled.
/// </summary>
internal sealed class SealedGapUnchecked() : Plantable("U-63")
{
    public override IEnumerable<Defect> Includes => [new SealedEntriesOpened(), new KeylessApply()];

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.RequireNoLag)];

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        RequireNoLag = (sidecar, keys, rows, entries) =>
        {
            if (sidecar is not { RaftEnvelopeCutoverIndex: > 0 and var cutover } || sidecar.RaftAppliedIndex < cutover)
                seams.RequireNoLag(sidecar, keys, rows, entries);
        },
    };
}
