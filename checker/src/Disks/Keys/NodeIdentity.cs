using Elastickv.Jepsen.Checker.Formats.Envelopes;

namespace Elastickv.Jepsen.Checker.Disks.Keys;

/// <summary>The cluster member that a disk belongs to.</summary>
/// <param name="RaftId">Its raft id, or the best guess.</param>
/// <param name="Doubt">Why the id is uncertain or differs from the disk's name, or null.</param>
/// <param name="IsKnown">Whether it may be relied on.</param>
internal sealed record NodeIdentity(string RaftId, string? Doubt = null, bool IsKnown = true)
{
    /// <summary>The 16-bit node id used in nonces and registry keys.</summary>
    public ushort Short => FullNodeId.Short(FullNodeId.Of(RaftId));
}
