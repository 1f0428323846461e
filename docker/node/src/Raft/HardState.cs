namespace Elastickv.Node.Raft;

/// <summary>
/// The term, vote and commit index that a member persists before responding (raftpb.HardState). Vote 0 means none.
/// </summary>
public readonly record struct HardState(ulong Term, ulong Vote, ulong Commit);
