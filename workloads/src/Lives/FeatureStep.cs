namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>The actions of <see cref="FeatureSteps"/>.</summary>
internal static class FeatureStep
{
    /// <summary>Does what an operator must before a retirement, until it is accepted.</summary>
    public sealed record Prepared(KeyCall Retirement) : ClusterStep;

    public sealed record RewriteLeader : ClusterStep;

    /// <summary>Begins a rewrite, and leaves it running.</summary>
    public sealed record BeginRewrite : ClusterStep;

    /// <summary>Takes a step, and finishes the rewrite, so that the disk is at rest when it is read.</summary>
    public sealed record ResumeRewrite(ClusterStep Inner) : ClusterStep.Hindered(Inner);

    /// <summary>Begins a rewrite, takes a step or kills the node between two batches, and finishes it.</summary>
    /// <param name="Meanwhile">Null for the kill.</param>
    public sealed record InterruptRewrite(ClusterStep? Meanwhile) : ClusterStep;

    /// <summary>Gives one key a new value, so that only its older versions have the older data key.</summary>
    /// <param name="Size">The bytes of the value, which cannot be compressed.</param>
    public sealed record Overwrite(int Size) : ClusterStep;

    /// <summary>Writes until the node refuses.</summary>
    public sealed record Spend : ClusterStep
    {
        public const int Budget = 60;
    }

    /// <summary>Takes a start, in which the follower's sidecar is first rebuilt from the leader.</summary>
    public sealed record Resync(ClusterStep Inner) : ClusterStep.Hindered(Inner);

    /// <summary>Verifies a copy of the subject's files, after damaging only that copy.</summary>
    public sealed record VerifyBackup(DiskEdit? Edit) : ClusterStep;
}
