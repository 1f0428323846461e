namespace Elastickv.Node.Wal;

public sealed record WalOptions
{
    /// <summary>The preallocated size of a segment in bytes, at which the next one starts.</summary>
    public long SegmentSize { get; init; } = 64_000_000;

    /// <summary>The minimum number of segments retained after compaction.</summary>
    internal int KeptSegments { get; init; } = 1;

    /// <summary>Whether a segment may end before it is full.</summary>
    internal bool CutsEarly { get; init; } = true;

    /// <summary>The action that flushes a segment to disk.</summary>
    internal Action<ISegment> Sync { get; init; } = segment => segment.Sync();

    /// <summary>A decorator for the segment being written.</summary>
    internal Func<ISegment, ISegment> Segment { get; init; } = file => file;

    /// <summary>Creates a record reader from a segment's bytes and the previous segment's final checksum.</summary>
    internal Func<byte[], uint, RecordReader> Reader { get; init; } = (segment, checksum) => new RecordReader(segment, checksum);
}
