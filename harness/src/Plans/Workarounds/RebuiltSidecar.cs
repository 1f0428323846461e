using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Plans.Workarounds;

/// <summary>A sidecar that the suite has made from the leader's.</summary>
/// <param name="Node">The stopped node that it is for.</param>
/// <param name="RaftId">The id under which that node will run.</param>
/// <param name="LostEpoch">The highest epoch in any sidecar that this Raft id has lost.</param>
internal sealed record RebuiltSidecar(INode Node, string RaftId, byte[] Content, ushort LostEpoch);
