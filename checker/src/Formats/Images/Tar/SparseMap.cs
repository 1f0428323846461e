using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Formats.Images.Tar;

/// <summary>
/// Parses the extent maps of sparse tar members, in the old GNU format and the PAX formats 0.0, 0.1 and 1.0.
/// </summary>
internal static class SparseMap
{
    /// <summary>The largest number of extents accepted, which bounds the memory that a header can claim.</summary>
    public const int MaximumExtents = 1_000_000;

    private const int PairSize = 24;
    private const int NumberSize = 12;

    /// <summary>Parses offset-length pairs from a header block, up to the first empty offset.</summary>
    /// <exception cref="InvalidDataException">There are too many pairs, or a number is invalid.</exception>
    public static void AddPairs(ReadOnlySpan<byte> pairs, List<TarExtent> extents)
    {
        for (; pairs.Length >= PairSize && pairs[0] != 0; pairs = pairs[PairSize..])
            Add(extents, TarHeader.Number(pairs[..NumberSize]), TarHeader.Number(pairs.Slice(NumberSize, NumberSize)));
    }

    /// <summary>Returns the extents in a PAX 0.0 or 0.1 sparse header, or null if there is none.</summary>
    /// <exception cref="InvalidDataException">They are malformed.</exception>
    public static List<TarExtent>? Of(PaxRecords records)
    {
        var numbers = records.Find("GNU.sparse.map") is { } map
            ? [.. map.Split(',', StringSplitOptions.RemoveEmptyEntries)]
            : records.All.Where(record => record.Name is "GNU.sparse.offset" or "GNU.sparse.numbytes").Select(record => record.Value).ToList();
        if (numbers.Count == 0 && records.Find("GNU.sparse.map") is null && records.Find("GNU.sparse.numblocks") is null)
            return null;
        if (numbers.Count % 2 != 0)
            throw new InvalidDataException("the sparse map of a file in the archive is malformed");
        var extents = new List<TarExtent>();
        for (var i = 0; i < numbers.Count; i += 2)
            Add(extents, PaxRecords.ParseNumber(numbers[i]), PaxRecords.ParseNumber(numbers[i + 1]));
        return extents;
    }

    public static void Add(List<TarExtent> extents, long offset, long length)
    {
        if (extents.Count == MaximumExtents)
            throw new InvalidDataException("a file in the archive has too many holes");
        extents.Add(new TarExtent(offset, length));
    }

    /// <summary>
    /// Verifies that the extents are ordered, lie within the file and sum to the stored size, and returns them.
    /// </summary>
    /// <exception cref="InvalidDataException">The extents are invalid.</exception>
    public static ImmutableArray<TarExtent> Validate(List<TarExtent> extents, long length, long stored)
    {
        var position = 0L;
        foreach (var extent in extents)
        {
            if (extent.Offset < position || extent.Length > length - extent.Offset)
                throw new InvalidDataException("the sparse map of a file in the archive is malformed");
            position = extent.Offset + extent.Length;
            stored -= extent.Length;
        }

        return stored == 0 ? [.. extents] : throw new InvalidDataException(
            "the size of a sparse file in the archive does not match its sparse map");
    }
}
