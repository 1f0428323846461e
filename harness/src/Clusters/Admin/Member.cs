namespace Elastickv.Jepsen.Harness.Clusters.Admin;

/// <summary>A member of the Raft group as one of its nodes sees it.</summary>
/// <param name="Id">Its <c>--raftId</c>.</param>
/// <param name="Address">The address at which the reporting node reaches the member.</param>
internal sealed record Member(string Id, string Address, bool IsLearner);
