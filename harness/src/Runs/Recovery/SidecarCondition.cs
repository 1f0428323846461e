namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>The state of a node's sidecar in the cycle of tampering and repair.</summary>
internal enum SidecarCondition
{
    Intact,

    /// <summary>A fault has modified the sidecar, and the test start has not happened yet.</summary>
    Tampered,

    /// <summary>The test start is done, and the sidecar must be repaired.</summary>
    Tested,

    /// <summary>A former writer's disk was wiped, which lost its epochs.</summary>
    Wiped,
}
