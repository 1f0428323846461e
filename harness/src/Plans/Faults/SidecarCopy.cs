namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>An archived version of a node's sidecar.</summary>
/// <param name="AppliedIndex">Its <c>raft_applied_index</c>: the last encryption-relevant entry that it covers (spec §4.4).</param>
/// <param name="Content">The bytes of <c>keys.json</c>.</param>
internal sealed record SidecarCopy(ulong AppliedIndex, byte[] Content)
{
    /// <summary>
    /// When the node was first seen to have applied <c>AppliedIndex</c>, relative to the run's start. Null until then:
    /// a rebuilt sidecar can be ahead of its store.
    /// </summary>
    public TimeSpan? Applied { get; init; }
}
