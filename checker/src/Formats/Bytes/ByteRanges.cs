namespace Elastickv.Jepsen.Checker.Formats.Bytes;

/// <summary>A set of byte ranges in a file, which may be unordered and overlap.</summary>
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

    /// <summary>Returns the ranges below <c>length</c> that the set does not cover.</summary>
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

    /// <summary>Returns the number of covered bytes below <c>length</c>.</summary>
    public long LengthIn(long length) => length - Gaps(length).Sum(gap => gap.End - gap.Start);
}
