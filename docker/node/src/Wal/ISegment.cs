namespace Elastickv.Node.Wal;

/// <summary>The segment that is being written.</summary>
internal interface ISegment : IDisposable
{
    SegmentName Name { get; }

    /// <summary>Bytes written.</summary>
    long Length { get; }

    void Write(ReadOnlySpan<byte> records);

    /// <summary>Waits until what was written is durable.</summary>
    void Sync();

    /// <summary>Cuts the file after its last record: nothing will be added.</summary>
    void Finish();
}
