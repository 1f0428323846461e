using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>
/// Finds fragments of values that were truncated or split by a page or block header. It indexes every 8-byte substring
/// and probes every ninth position, so it finds any 16 contiguous bytes.
/// </summary>
internal sealed class PartIndex
{
    public const int ShortestPart = NeedleIndex.MinimumNeedle;

    private const int GramSize = sizeof(ulong);
    private const int Stride = ShortestPart - GramSize + 1;

    private readonly IReadOnlyList<ReadOnlyMemory<byte>> _values;
    private readonly int[] _members;

    /// <summary>The first entry number of each indexed value. A value's entries are consecutive.</summary>
    private readonly int[] _firsts;
    private readonly GramTable _table;

    /// <summary>
    /// A filter on the first two bytes of the indexed substrings; null if there are too many substrings.
    /// </summary>
    private readonly PrefixFilter? _beginnings;
    private readonly ulong _neverSet;

    /// <param name="members">The indexes of the values to search for, each at least <c>ShortestPart</c> long.</param>
    public PartIndex(IReadOnlyList<ReadOnlyMemory<byte>> values, IReadOnlyCollection<int> members)
    {
        _values = values;
        _members = [.. members];
        _firsts = new int[_members.Length];
        _table = new GramTable(Entries(values, members));
        _beginnings = Entries(values, members) <= PrefixFilter.FewEntries ? new PrefixFilter() : null;
        _neverSet = UnusedBits.Of(members.Select(value => values[value]));
        var entries = 1;
        for (var member = 0; member < _members.Length; member++)
        {
            var bytes = values[_members[member]].Span;
            _firsts[member] = entries;
            for (var offset = 0; offset + GramSize <= bytes.Length; offset++)
            {
                var gram = BinaryPrimitives.ReadUInt64LittleEndian(bytes[offset..]);
                _table.Add(Hash(gram), (uint)entries++);
                _beginnings?.Add((ushort)gram);
            }
        }
    }

    /// <summary>Counts the 8-byte substrings that an index of the given values would hold.</summary>
    public static long Entries(IReadOnlyList<ReadOnlyMemory<byte>> values, IEnumerable<int> members) =>
        members.Sum(value => (long)Math.Max(0, values[value].Length - GramSize + 1));

    /// <summary>Checks whether most 8-byte substrings at the start of an indexed value are indexed only once.</summary>
    public bool IsUnique(ReadOnlySpan<byte> value)
    {
        var (grams, shared) = (Math.Min(value.Length, NeedleIndex.MaximumNeedle) - GramSize + 1, 0);
        for (var offset = 0; offset < grams; offset++)
            shared += _table.IsCrowded(Hash(BinaryPrimitives.ReadUInt64LittleEndian(value[offset..])), 2) ? 1 : 0;
        return shared * 4 < grams;
    }

    /// <summary>Finds fragments of the indexed values, ignoring complete occurrences.</summary>
    public void Search(ReadOnlySpan<byte> text, List<PartMatch> matches)
    {
        if (_beginnings is not null)
            SearchFew(text, _beginnings, matches);
        else
            _table.Scan(text, Stride, _neverSet, new Probe(this, matches));
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void SearchFew(ReadOnlySpan<byte> text, PrefixFilter beginnings, List<PartMatch> matches)
    {
        ref var start = ref MemoryMarshal.GetReference(text);
        var last = text.Length - GramSize;
        var done = 0;
        for (var position = 0; position <= last; position += Stride)
        {
            if (beginnings.Has(Unsafe.ReadUnaligned<ushort>(ref Unsafe.Add(ref start, position))) && position >= done)
                done = VerifyHit(text, position, Hash(Unsafe.ReadUnaligned<ulong>(ref Unsafe.Add(ref start, position))), matches);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ulong Hash(ulong gram) => (gram ^ (gram >> 32)) * 0x9E3779B97F4A7C15;

    /// <summary>
    /// Extends a hash hit to the longest matching fragment, and records it if it looks random and identifies a single
    /// value.
    /// </summary>
    /// <returns>The position at which to continue.</returns>
    private int VerifyHit(ReadOnlySpan<byte> text, int position, ulong hash, List<PartMatch> matches)
    {
        var longest = default(PartMatch);
        var isOnly = true;
        for (var link = _table.Find(hash); _table.Take(ref link) is not 0 and var entry;)
        {
            var found = Array.BinarySearch(_firsts, (int)entry);
            var member = found < 0 ? ~found - 1 : found;
            var match = Widen(text, position, _members[member], (int)entry - _firsts[member]);
            isOnly = match.Length > longest.Length || (isOnly && match.Length < longest.Length) || (isOnly && match.Value == longest.Value);
            longest = match.Length > longest.Length ? match : longest;
        }

        if (longest.Length < ShortestPart)
            return position;
        if (isOnly && longest.Length < _values[longest.Value].Length && RandomnessHeuristic.LooksRandom(text.Slice(longest.Position, longest.Length)))
            matches.Add(longest);
        return longest.Position + longest.Length;
    }

    private PartMatch Widen(ReadOnlySpan<byte> text, int position, int value, int offset)
    {
        var bytes = _values[value].Span;
        var length = text[position..].CommonPrefixLength(bytes[offset..]);
        if (length < GramSize)
            return default;
        var before = 0;
        while (before < Math.Min(position, offset) && text[position - before - 1] == bytes[offset - before - 1])
            before++;
        return new PartMatch(value, offset - before, position - before, length + before);
    }

    private struct Probe(PartIndex index, List<PartMatch> matches) : IGramProbe
    {
        /// <summary>The end of the last fragment, within which hits are skipped.</summary>
        private int _done;

        public static ulong Hash(ulong gram) => PartIndex.Hash(gram);

        public void Verify(ReadOnlySpan<byte> text, int position, ulong hash)
        {
            if (position >= _done)
                _done = index.VerifyHit(text, position, hash, matches);
        }
    }
}
