namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>
/// The compressed streams in encoded text, such as base64, that ran out of input in one piece of a file. The piece may
/// have cut them off, so a longer piece is decoded again for them. A stream is recognized by its first bytes.
/// </summary>
internal sealed class CutStreams
{
    /// <summary>No longer piece is decoded.</summary>
    public const int LongestPiece = 128 << 20;

    /// <summary>A shorter stream lies within the overlap, where the next piece finds it again.</summary>
    private const int Shortest = 256;

    private const int LongestHead = 4096;

    /// <summary>The last bytes of a decoded view may be padding.</summary>
    private const int Padding = 16;

    private List<(byte[] Head, int Length)> _cut = [];
    private List<(byte[] Head, int Length)>? _retried;

    /// <summary>Starts a new piece.</summary>
    public void Reset()
    {
        _cut.Clear();
        _retried = null;
    }

    /// <summary>Starts a longer version of the same piece; false if no stream needs one.</summary>
    public bool Retry()
    {
        if (_cut.Count == 0)
            return false;
        (_retried, _cut) = (_cut, []);
        return true;
    }

    /// <summary>Whether a stream is to be unpacked: in a longer piece, only one that was cut and has grown.</summary>
    public bool Wants(ReadOnlySpan<byte> packed)
    {
        foreach (var (head, length) in _retried ?? [])
        {
            if (packed.Length > length && packed.StartsWith(head))
                return true;
        }

        return _retried is null;
    }

    /// <summary>Notes a stream whose decompressor asked for more than there was.</summary>
    public void Add(ReadOnlySpan<byte> packed)
    {
        if (packed.Length >= Shortest)
            _cut.Add((packed[..Math.Min(LongestHead, packed.Length - Padding)].ToArray(), packed.Length));
    }
}
