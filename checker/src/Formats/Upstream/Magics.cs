namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>The fixed bytes by which the node's files and values are recognized.</summary>
internal static class Magics
{
    /// <summary>The first byte of a log entry that extends the clock's lease.</summary>
    public const byte ClockLeaseTag = 0x02;

    /// <summary>The header of a snapshot. One digit of its version follows.</summary>
    public static ReadOnlySpan<byte> SnapshotHeader => "EKVTHLC"u8;

    /// <summary>The part of a snapshot's header that holds the digest of the sidecar.</summary>
    public static ReadOnlySpan<byte> Checkpoint => "EKVENCP1"u8;

    /// <summary>A snapshot's body of raw rows. One digit of its version follows.</summary>
    public static ReadOnlySpan<byte> RawRows => "EKVPBBL"u8;

    public static ReadOnlySpan<byte> VersionedValues => "EKVMVCC2"u8;

    public static ReadOnlySpan<byte> Tables => "EKVSSTI1"u8;

    public static ReadOnlySpan<byte> SnapshotToken => "EKVT\u0001"u8;

    public static ReadOnlySpan<byte> Peers => "EKVP"u8;

    /// <summary>What a reference node sends first on a connection to a peer.</summary>
    public static ReadOnlySpan<byte> ReferenceHello => "EKVR"u8;

    /// <summary>The value of a fence. Older builds leave it empty.</summary>
    public static ReadOnlySpan<byte> Fence => "\0elastickv:redis-occ-fence:v1"u8;

    /// <summary>The body of the tombstone with which the node's collector overwrites a fence.</summary>
    public static ReadOnlySpan<byte> RetiredFence => "\0elastickv:redis-occ-retired:v1"u8;

    /// <summary>The body of the tombstone with which the node's collector overwrites a transaction's outcome.</summary>
    public static ReadOnlySpan<byte> RetiredOutcome => "\0elastickv:txn-decision-retired:v1"u8;

    /// <summary>Checks the content of the file <see cref="DataPaths.Engine"/>.</summary>
    public static bool IsEngine(ReadOnlySpan<byte> content) => content.SequenceEqual("etcd\n"u8)
        || (content.SequenceEqual("etcd+m1b\n"u8) && KeyCodec.Newest == KeyCodec.Comparable);
}
