namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>
/// Tracks compressed streams in encoded text, such as base64, that were cut off by the end of a read buffer, so that
/// they can be retried with a longer buffer. Streams are identified by their first bytes.
/// </summary>
internal sealed class CutStreams
{
    /// <summary>The maximum buffer length for a retry, in bytes.</summary>
    public const int LongestPiece = 128 << 20;

    /// <summary>
    /// The minimum length of a truncated compressed stream that is retried. Buffers overlap, so the next buffer covers
    /// shorter streams.
    /// </summary>
    private const int Shortest = 256;

    private const int LongestHead = 4096;

    /// <summary>The number of trailing bytes ignored when identifying a stream, because they may be padding.</summary>
    private const int Padding = 16;

    private List<(byte[] Head, int Length)> _cut = [];
    private List<(byte[] Head, int Length)>? _retried;

    public void Reset()
    {
        _cut.Clear();
        _retried = null;
    }

    /// <summary>Starts a retry with a longer buffer. Returns false if no stream was truncated.</summary>
    public bool Retry()
    {
        if (_cut.Count == 0)
            return false;
        (_retried, _cut) = (_cut, []);
        return true;
    }

    /// <summary>
    /// Checks whether to decompress a stream: always on the first pass, and on a retry only if it was truncated and is
    /// now longer.
    /// </summary>
    public bool Wants(ReadOnlySpan<byte> packed)
    {
        foreach (var (head, length) in _retried ?? [])
        {
            if (packed.Length > length && packed.StartsWith(head))
                return true;
        }

        return _retried is null;
    }

    /// <summary>Records a stream whose decompressor ran out of input.</summary>
    public void Add(ReadOnlySpan<byte> packed)
    {
        if (packed.Length >= Shortest)
            _cut.Add((packed[..Math.Min(LongestHead, packed.Length - Padding)].ToArray(), packed.Length));
    }
}
