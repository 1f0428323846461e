namespace Elastickv.Jepsen.Checker.Formats.Wal;

/// <summary>A hard state as a write-ahead log holds it (raftpb.HardState, spec §11.3).</summary>
/// <param name="Vote">The full id of the node voted for; 0 for none.</param>
/// <param name="File">The segment.</param>
/// <param name="Offset">The record's byte offset in the segment.</param>
internal readonly record struct WalState(ulong Term, ulong Vote, ulong Commit, string File, long Offset);
