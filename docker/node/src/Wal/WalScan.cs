namespace Elastickv.Node.Wal;

/// <summary>The recovered WAL contents, and the position and checksum at which appending resumes.</summary>
internal sealed record WalScan(WalReplay Replay, SegmentName Last, long End, uint Checksum, ulong LastIndex);
