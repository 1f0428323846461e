namespace Elastickv.Node.Wal;

/// <summary>Settings of a <see cref="WriteAheadLog"/>.</summary>
public sealed record WalOptions
{
    /// <summary>Length to which a segment file is set when it is made, and after which the next begins, in bytes.</summary>
    public long SegmentSize { get; init; } = 64_000_000;

    /// <summary>How many segments stay although a snapshot covers them.</summary>
    internal int KeptSegments { get; init; } = 1;

    /// <summary>Whether a segment may end before it is full.</summary>
    internal bool CutsEarly { get; init; } = true;

    /// <summary>Makes durable what was written to the segment.</summary>
    internal Action<ISegment> Sync { get; init; } = segment => segment.Sync();

    /// <summary>What records are written to.</summary>
    internal Func<ISegment, ISegment> Segment { get; init; } = file => file;

    /// <summary>Reads the bytes of a segment, from the checksum at which the one before it ends.</summary>
    internal Func<byte[], uint, RecordReader> Reader { get; init; } = (segment, checksum) => new RecordReader(segment, checksum);
}
