using Elastickv.Jepsen.Checker.Disks.Needles;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Disks.Accounts;

/// <summary>Statistics about a range of a file that belongs to no known format.</summary>
internal sealed class UnexplainedBytes
{
    private const int Window = 2 * RandomnessHeuristic.Shortest;
    private const int Piece = 1 << 16;

    private readonly long[] _counts = new long[256];
    private long _first = -1;

    /// <summary>The file offset of the first non-zero byte, or -1 if there is none.</summary>
    public long First => _first;

    /// <summary>How many bytes are not zero.</summary>
    public long Length { get; private set; }

    /// <summary>Whether any part of the range looks like a random value, a key or ciphertext.</summary>
    public bool LooksRandom { get; private set; }

    /// <summary>The Shannon entropy of the non-zero bytes, in bits per byte.</summary>
    public double Entropy
    {
        get
        {
            var entropy = 0.0;
            foreach (var count in _counts.Where(count => count > 0))
                entropy -= (double)count / Length * Math.Log2((double)count / Length);
            return entropy;
        }
    }

    /// <summary>Adds a range of a file to the statistics, skipping sparse holes.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public void Add(DiskFile file, long start, long end)
    {
        using var stream = file.Open();
        var buffer = new byte[Piece];
        foreach (var (dataStart, dataEnd) in DataExtents.Of(stream, file.Length).ToList())
        {
            var last = Math.Min(end, dataEnd);
            stream.Position = Math.Max(start, dataStart);
            while (stream.Position < last)
            {
                var at = stream.Position;
                var read = stream.ReadAtLeast(buffer.AsSpan(0, (int)Math.Min(Piece, last - at)), 1, throwOnEndOfStream: false);
                if (read == 0)
                    return;
                Add(buffer.AsSpan(0, read), at);
            }
        }
    }

    private void Add(ReadOnlySpan<byte> bytes, long offset)
    {
        var first = bytes.IndexOfAnyExcept((byte)0);
        if (first < 0)
            return;
        _first = _first < 0 ? offset + first : _first;
        foreach (var value in bytes[first..])
            _counts[value] += value == 0 ? 0 : 1;
        Length = _counts.Sum();
        for (var at = first; at < bytes.Length && !LooksRandom; at += Window / 2)
            LooksRandom = RandomnessHeuristic.LooksRandom(bytes[at..Math.Min(bytes.Length, at + Window)]);
    }
}
