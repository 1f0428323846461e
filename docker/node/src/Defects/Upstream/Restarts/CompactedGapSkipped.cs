using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Restarts;

/// <summary>A harmful fix of U-04: a sidecar that is older than the log is not checked, so it may lack a key.</summary>
internal sealed class CompactedGapSkipped() : Plantable("harmful-fix-of-u-04")
{
    public override IEnumerable<string> Wraps => [nameof(NodeSeams.RequireNoLag)];

    public override NodeSeams Plant(NodeSeams seams)
    {
        var snapshot = 0UL;
        return seams with
        {
            Start = seams.Start with { CheckGap = start => snapshot = start.SnapshotIndex },
            RequireNoLag = (sidecar, keys, rows, entries) =>
            {
                if (sidecar is null || sidecar.RaftAppliedIndex >= snapshot)
                    seams.RequireNoLag(sidecar, keys, rows, entries);
            },
        };
    }
}
