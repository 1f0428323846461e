using System.Buffers;
using System.Buffers.Binary;
using System.Diagnostics;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>
/// Finds byte runs that may hold encoded data: printable text, UTF-8 and UTF-16. A vectorized prefilter looks for
/// consecutive 4-byte groups of text. A 43-byte run always contains ten such groups, which encrypted rows rarely do.
/// </summary>
internal static class EncodedRuns
{
    private const int Gram = sizeof(uint);
    private const int Block = 128;
    private const int BlockGrams = Block / Gram;
    private const uint HighBits = 0x80808080;
    private const uint OddBytes = 0xFF00FF00;

    /// <summary>A padding byte that is not text in any recognized encoding.</summary>
    private const byte Foreign = 0xFF;

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Find(ReadOnlySpan<byte> text, Wanted wanted, IRunVisitor visitor)
    {
        ref var start = ref MemoryMarshal.GetReference(text);
        var grams = Grams.Within(wanted.Shortest);
        var ends = default(Ends);
        var position = 0;
        for (; position + Block <= text.Length; position += Block)
        {
            var found = grams.Take(Candidates(ref Unsafe.Add(ref start, position)));
            if (found == 0)
                continue;
            VisitAll(text, position, found, wanted, visitor, ref ends);

            // Skip the blocks that a long run has covered.
            if (ends.Done < position + (2 * Block))
                continue;
            position = (ends.Done / Block * Block) - Block;
            grams.Skip();
        }

        Span<byte> rest = stackalloc byte[Block];
        rest.Fill(Foreign);
        text[position..].CopyTo(rest);
        VisitAll(text, position, grams.Take(Candidates(ref MemoryMarshal.GetReference(rest))), wanted, visitor, ref ends);
    }

    /// <summary>Returns a bit mask of the 4-byte groups in a 128-byte block that look like text.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static uint Candidates(ref byte block) =>
        Candidates(Vector512.LoadUnsafe(ref block).AsUInt32()) | (Candidates(Vector512.LoadUnsafe(ref block, Block / 2).AsUInt32()) << (BlockGrams / 2));

    /// <summary>
    /// Returns a bit mask of the 4-byte groups that may belong to a text run: ASCII, well-formed two-byte UTF-8, or
    /// alternating zeros. A group may start with a continuation byte.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static uint Candidates(Vector512<uint> grams)
    {
        var second = grams << 1;
        var lead = grams & second & Vector512.Create(HighBits);
        var continued = Vector512.AndNot(grams & Vector512.Create(HighBits), second);
        var wrong = Vector512.AndNot(continued ^ (lead << 8), Vector512.Create(0xFFU)) | (lead & (grams << 2));
        var wide = Vector512.Min(grams & Vector512.Create(OddBytes), grams & Vector512.Create(~OddBytes));
        return (uint)Vector512.Equals(Vector512.Min(wrong, wide), Vector512<uint>.Zero).ExtractMostSignificantBits();
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void VisitAll(ReadOnlySpan<byte> text, int block, ulong found, Wanted wanted, IRunVisitor visitor, ref Ends ends)
    {
        for (; found != 0; found &= found - 1)
            Visit(text, block + ((BitOperations.TrailingZeroCount(found) - BlockGrams) * Gram), wanted, visitor, ref ends);
    }

    /// <summary>
    /// Visits the runs that cover a candidate position. Not inlined, because encrypted data rarely gets here.
    /// </summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void Visit(ReadOnlySpan<byte> text, int position, Wanted wanted, IRunVisitor visitor, ref Ends ends)
    {
        if (position >= ends.Done)
            VisitNarrow(text, position, wanted, visitor, ref ends);

        // A gram that the text does not fill is in no run.
        if (!BinaryPrimitives.TryReadUInt32LittleEndian(text[position..], out var gram))
            return;
        if (position >= ends.EvenZeros && (gram & ~OddBytes) == 0)
            ends.EvenZeros = VisitWide(text, position, wanted, visitor);
        if (position >= ends.OddZeros && (gram & OddBytes) == 0)
            ends.OddZeros = VisitWide(text, position + 1, wanted, visitor);
    }

    private static void VisitNarrow(ReadOnlySpan<byte> text, int position, Wanted wanted, IRunVisitor visitor, ref Ends ends)
    {
        if (!RunWindow.MayHoldRun(text, position, wanted.Shortest, out var maybeLatin, out var maybeText, out var end))
        {
            // Whatever run this is, it is too short.
            (ends.Latin, ends.Text) = (Math.Max(ends.Latin, end), Math.Max(ends.Text, end));
            return;
        }

        if (maybeLatin && position >= ends.Latin)
            ends.Latin = VisitLatin(text, position, wanted, visitor);
        if (maybeText && position >= ends.Text)
            ends.Text = VisitText(text, position, wanted, visitor);
    }

    private static int VisitText(ReadOnlySpan<byte> text, int position, Wanted wanted, IRunVisitor visitor)
    {
        var (start, end) = Extend(text, position, Alphabets.Quoted);
        if (IsWorthwhile(text, start, end, wanted))
            visitor.Text(text[start..end], start);
        return end;
    }

    private static int VisitLatin(ReadOnlySpan<byte> text, int position, Wanted wanted, IRunVisitor visitor)
    {
        var (start, end) = Extend(text, position, Alphabets.Latin);
        if (IsWorthwhile(text, start, end, wanted) && text[start..end].ContainsAnyInRange((byte)0xC2, (byte)0xC3))
            visitor.Latin(text[start..end], start);
        return end;
    }

    private static (int Start, int End) Extend(ReadOnlySpan<byte> text, int position, SearchValues<byte> alphabet)
    {
        var start = text[..position].LastIndexOfAnyExcept(alphabet) + 1;
        var length = text[position..].IndexOfAnyExcept(alphabet);
        return (start, length < 0 ? text.Length : position + length);
    }

    private static bool IsWorthwhile(ReadOnlySpan<byte> text, int start, int end, Wanted wanted) =>
        end - start >= wanted.Shortest && (end > wanted.Seen || end == text.Length);

    /// <param name="zero">The position of a zero byte in the run.</param>
    private static int VisitWide(ReadOnlySpan<byte> text, int zero, Wanted wanted, IRunVisitor visitor)
    {
        var first = zero;
        while (first >= 2 && text[first - 2] == 0)
            first -= 2;

        // Skip long stretches of zeros quickly.
        var zeros = text[zero..].IndexOfAnyExcept((byte)0);
        var end = zero + ((zeros < 0 ? text.Length - zero : zeros) & ~1);
        while (end < text.Length && text[end] == 0)
            end += 2;

        // Widen by one byte on each side, to cover both byte orders.
        var start = Math.Max(0, first - 1);
        end = Math.Min(end, text.Length);
        if (IsWorthwhile(text, start, end, wanted))
            visitor.Wide(text[start..end], start);
        return end;
    }

    /// <summary>The criteria that a stretch of text must meet to be decoded.</summary>
    /// <param name="Shortest">The minimum run length.</param>
    /// <param name="Seen">The end of the overlap with the previous buffer. Runs that end within it are skipped.</param>
    public readonly record struct Wanted(int Shortest, int Seen);

    /// <summary>
    /// Finds <c>count</c> consecutive 4-byte groups that look like text, even across block boundaries.
    /// </summary>
    private struct Grams(int count)
    {
        private readonly int _second = Math.Min(2, count - 2);
        private readonly int _third = Math.Clamp(count - 4, 0, 4);
        private readonly int _fourth = Math.Max(0, count - 8);
        private readonly ulong _new = ulong.MaxValue << (BlockGrams - count + 1);
        private uint _last;

        public static Grams Within(int shortest)
        {
            var count = Math.Min(BlockGrams / 2, (shortest - Gram + 1) / Gram);
            Debug.Assert(count >= 2);
            return new Grams(count);
        }

        /// <summary>
        /// Advances the search by one block, given a bit mask of its 4-byte groups that look like text.
        /// </summary>
        /// <returns>
        /// The start of each sequence that ends in this block. The low 32 bits refer to the previous block.
        /// </returns>
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public ulong Take(uint grams)
        {
            // Find sequences of two, then double the length until it is reached.
            var groups = ((ulong)grams << BlockGrams) | _last;
            _last = grams;
            groups &= groups >> 1;
            groups &= groups >> _second;
            groups &= groups >> _third;
            return groups & (groups >> _fourth) & _new;
        }

        /// <summary>Resets the search after skipping input, assuming that the skipped bytes may be text.</summary>
        public void Skip() => _last = uint.MaxValue;
    }

    /// <summary>Where the last stretch of text in each encoding ended.</summary>
    private struct Ends
    {
        public int Text;
        public int Latin;
        public int EvenZeros;
        public int OddZeros;

        /// <summary>The position before which all text and UTF-8 runs have been visited.</summary>
        public readonly int Done => Math.Min(Latin, Text);
    }
}
