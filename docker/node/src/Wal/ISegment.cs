namespace Elastickv.Node.Wal;

/// <summary>The write-ahead log file that is being appended to.</summary>
internal interface ISegment : IDisposable
{
    SegmentName Name { get; }

    /// <summary>The number of bytes written, excluding preallocation.</summary>
    long Length { get; }

    void Write(ReadOnlySpan<byte> records);

    void Sync();

    /// <summary>Truncates the finished segment after its last record.</summary>
    void Finish();
}
