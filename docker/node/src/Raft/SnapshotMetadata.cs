namespace Elastickv.Node.Raft;

/// <summary>A snapshot's last index, term and membership (raftpb.SnapshotMetadata).</summary>
public sealed record SnapshotMetadata(ulong Index, ulong Term, ConfState ConfState);
