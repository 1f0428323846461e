namespace Elastickv.Node.Consensus;

/// <summary>
/// The transfer target did not take over within an election timeout, so this node is still the leader.
/// </summary>
public sealed class TransferAbortedException() : Exception("etcd raft leadership transfer aborted");
