namespace Elastickv.Jepsen.Checker.Formats.Bytes;

/// <summary>Ranges of a file, in any order, also such as overlap.</summary>
internal sealed class ByteRanges
{
    private readonly List<(long Start, long End)> _ranges = [];

    public void Add(long start, long end)
    {
        if (_ranges is [.., var last] && last.End == start)
            _ranges[^1] = (last.Start, end);
        else if (end > start)
            _ranges.Add((start, end));
    }

    public void Add(ByteRanges other) => _ranges.AddRange(other._ranges);

    /// <summary>What of a file of this length is in none of them.</summary>
    public IEnumerable<(long Start, long End)> Gaps(long length)
    {
        var position = 0L;
        foreach (var (start, end) in _ranges.Where(range => range.Start < length).OrderBy(range => range.Start))
        {
            if (start > position)
                yield return (position, start);
            position = Math.Max(position, end);
        }

        if (position < length)
            yield return (position, length);
    }

    /// <summary>How many bytes they cover together.</summary>
    public long LengthIn(long length) => length - Gaps(length).Sum(gap => gap.End - gap.Start);
}
