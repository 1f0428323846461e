namespace Elastickv.Jepsen.Checker.Formats.Wal;

/// <summary>A record of an etcd write-ahead log.</summary>
/// <param name="Data">Its content, a protobuf message for most types.</param>
/// <param name="Offset">The offset of its length word in the segment.</param>
/// <param name="End">The offset just after its padding.</param>
/// <param name="Intact">Whether its chained checksum is valid and its padding is zero.</param>
internal sealed record WalRecord(WalRecordType Type, ReadOnlyMemory<byte> Data, long Offset, long End, bool Intact);
