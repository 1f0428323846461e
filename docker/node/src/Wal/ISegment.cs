namespace Elastickv.Node.Wal;

/// <summary>The segment that is being written.</summary>
internal interface ISegment : IDisposable
{
    SegmentName Name { get; }

    /// <summary>The number of bytes written, excluding preallocation.</summary>
    long Length { get; }

    void Write(ReadOnlySpan<byte> records);

    /// <summary>Waits until what was written is durable.</summary>
    void Sync();

    /// <summary>Truncates the finished segment after its last record.</summary>
    void Finish();
}
