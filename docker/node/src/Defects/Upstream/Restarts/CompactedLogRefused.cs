using Elastickv.Node.Configuration;
using Elastickv.Node.Encryption;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Restarts;

/// <summary>
/// Defect: a node refuses to start if the log between the sidecar's index and the applied index has been compacted. A
/// sidecar with index 0 is not checked.
/// </summary>
internal sealed class CompactedLogRefused() : Defect("compacted-log-refused", "U-04")
{
    public override string Summary =>
        "A node cannot restart once its latest snapshot is past its sidecar's applied index.";

    public override Detector FoundBy => new("compaction-then-restart", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Start = seams.Start with { CheckGap = Check } };

    private static void Check(StartState start)
    {
        var known = start.Sidecar.RaftAppliedIndex;
        if (known == 0 || known >= start.SnapshotIndex)
            return;
        var error = new EncryptionException(EncryptionError.LogCompactedPastSidecar)
        {
            Facts = new ErrorFacts.Gap(known, Math.Max(start.CommitIndex, start.SnapshotIndex)),
        };
        throw new RefusalException(UpstreamErrorText.Refusal(error, start.SidecarPath));
    }
}
