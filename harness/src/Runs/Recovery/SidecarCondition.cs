namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>What must happen to a node's sidecar before the node can run.</summary>
internal enum SidecarCondition
{
    Intact,

    /// <summary>A fault has changed it, and the one start that tests the node's guards is still to come.</summary>
    Tampered,

    /// <summary>That start is over. The sidecar must be repaired before the next one.</summary>
    Tested,

    /// <summary>The disk of a former writer was wiped, and with it the epochs that it has used.</summary>
    Wiped,
}
