namespace Elastickv.Jepsen.Checker.Formats.Wal;

/// <summary>What a record of an etcd write-ahead log holds (spec §11.3).</summary>
internal enum WalRecordType
{
    Metadata = 1,
    Entry = 2,
    HardState = 3,
    Crc = 4,
    Snapshot = 5,
}
