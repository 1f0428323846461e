namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>An archived version of a node's sidecar.</summary>
/// <param name="AppliedIndex">Its <c>raft_applied_index</c>: the last encryption-relevant entry that it covers (spec §4.4).</param>
/// <param name="Content">The bytes of <c>keys.json</c>.</param>
public sealed record SidecarCopy(ulong AppliedIndex, byte[] Content)
{
    /// <summary>
    /// The run time at which the node was first known to have applied <c>AppliedIndex</c>. Null until then, since a
    /// rebuilt sidecar is ahead of its store.
    /// </summary>
    public TimeSpan? Applied { get; init; }
}
