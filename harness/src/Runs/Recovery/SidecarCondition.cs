namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>The state of a node's sidecar in the cycle of tampering and repair.</summary>
internal enum SidecarCondition
{
    Intact,

    /// <summary>A fault has modified the sidecar, and the node has not yet been started with it.</summary>
    Tampered,

    /// <summary>The node was started with the modified sidecar, which must now be repaired.</summary>
    Tested,

    /// <summary>The node's disk was wiped, which erased the record of the nonce epochs that it had used.</summary>
    Wiped,
}
