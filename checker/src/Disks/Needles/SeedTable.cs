using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>Finds four-byte seeds, from which a caller extends a match that has few contiguous bytes.</summary>
/// <param name="entries">How many seeds there will be at most.</param>
internal sealed class SeedTable(long entries)
{
    public const int Size = sizeof(uint);

    /// <summary>The most entries of one seed. Further ones are dropped, which keeps a search linear.</summary>
    private const int Crowd = 8;

    private readonly GramTable _table = new(entries);

    public void Add(ReadOnlySpan<byte> seed, int entry)
    {
        var hash = Hash(MemoryMarshal.Read<uint>(seed));
        if (!_table.IsCrowded(hash, Crowd))
            _table.Add(hash, (uint)entry + 1);
    }

    /// <summary>Advances to the next position with a seed. Returns a cursor for <see cref="Take"/>, or 0.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public uint Find(ReadOnlySpan<byte> text, ref int position, int stride)
    {
        ref var start = ref MemoryMarshal.GetReference(text);
        var (filter, shift, last) = (_table.Filter, _table.FilterShift, text.Length - Size);
        for (var at = position; at <= last; at += stride)
        {
            var hash = Hash(Unsafe.ReadUnaligned<uint>(ref Unsafe.Add(ref start, at)));
            if (!GramTable.MayHold(filter[hash >> shift], hash))
                continue;
            position = at;
            if (_table.Find(hash) is not 0 and var cursor)
                return cursor;
        }

        return 0;
    }

    /// <summary>Returns the entry at a cursor, and advances the cursor. Returns -1 at the end.</summary>
    public int Take(ref uint cursor) => (int)_table.Take(ref cursor) - 1;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ulong Hash(uint seed) => seed * 0x9E3779B97F4A7C15;
}
