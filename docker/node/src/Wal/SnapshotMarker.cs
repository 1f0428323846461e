using Elastickv.Node.Raft;

namespace Elastickv.Node.Wal;

/// <summary>A WAL record stating that the snapshot at this index and term is durable (walpb.Snapshot).</summary>
public sealed record SnapshotMarker(ulong Index, ulong Term, ConfState ConfState);
