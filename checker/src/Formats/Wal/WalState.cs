namespace Elastickv.Jepsen.Checker.Formats.Wal;

/// <summary>A hard state as a write-ahead log holds it (raftpb.HardState, spec §11.3).</summary>
/// <param name="Term">The node's term.</param>
/// <param name="Vote">The full id of whom it voted for in that term; 0 for nobody.</param>
/// <param name="Commit">Up to where it knew the log to be committed.</param>
/// <param name="File">The segment.</param>
/// <param name="Offset">Where its record stands in the segment.</param>
internal readonly record struct WalState(ulong Term, ulong Vote, ulong Commit, string File, long Offset);
