using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>
/// A fast prefilter that checks 32 bytes on each side of a position, to reject the short ASCII runs that are common in
/// binary records.
/// </summary>
internal static class RunWindow
{
    private const int Size = 32;
    private const byte LeadC2 = 0xC2;

    /// <summary>
    /// Checks whether a text or UTF-8 run of at least <c>shortest</c> bytes may cover the position. If not,
    /// <paramref name="end"/> is the position to skip to.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static bool MayHoldRun(ReadOnlySpan<byte> text, int position, int shortest, out bool latin, out bool plain, out int end)
    {
        (latin, plain, end) = (true, true, 0);
        if (shortest > 2 * Size || position <= Size || position + Size > text.Length)
            return true;
        ref var start = ref MemoryMarshal.GetReference(text);
        var before = Vector256.LoadUnsafe(ref start, (nuint)(position - Size));
        var behind = Vector256.LoadUnsafe(ref start, (nuint)position);
        var leads = IsLead(before).ExtractMostSignificantBits() | IsLead(behind).ExtractMostSignificantBits();
        var right = Latin(behind, Vector256.LoadUnsafe(ref start, (nuint)position - 1));
        var run = Length(Latin(before, Vector256.LoadUnsafe(ref start, (nuint)(position - Size - 1))), right, out var open);
        plain = Length(Printable(before), Printable(behind), out var openText) >= shortest || openText;
        if (!open && run < shortest)
        {
            // Quoted text may hold characters beyond U+00FF.
            latin = false;
            if (plain)
                return true;
            end = position + BitOperations.TrailingZeroCount(~right);
            return false;
        }

        // Without a lead byte, decoding would change nothing.
        latin = open || leads != 0;
        return latin || plain;
    }

    /// <summary>
    /// Counts the consecutive set bits across the boundary of two masks. <c>open</c> tells whether they reach either
    /// outer end.
    /// </summary>
    private static int Length(uint before, uint behind, out bool open)
    {
        var (left, right) = (BitOperations.LeadingZeroCount(~before), BitOperations.TrailingZeroCount(~behind));
        open = left == Size || right == Size;
        return left + right;
    }

    /// <summary>Returns a bit mask of the bytes that are UTF-8 for characters up to U+00FF.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static uint Latin(Vector256<byte> bytes, Vector256<byte> previous)
    {
        var continues = Vector256.Equals(bytes & Vector256.Create((byte)0xC0), Vector256.Create((byte)0x80)) & IsLead(previous);
        return (Vector256.LessThan(bytes, Vector256.Create((byte)0x80)) | IsLead(bytes) | continues).ExtractMostSignificantBits();
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector256<byte> IsLead(Vector256<byte> bytes) => Vector256.Equals(bytes & Vector256.Create((byte)0xFE), Vector256.Create(LeadC2));

    /// <summary>Returns a bit mask of the bytes that are whitespace or above 0x1F.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static uint Printable(Vector256<byte> bytes) =>
        (Vector256.GreaterThan(bytes, Vector256.Create((byte)0x1F))
            | (Vector256.GreaterThan(bytes, Vector256.Create((byte)0x08)) & Vector256.LessThan(bytes, Vector256.Create((byte)0x0E)))).ExtractMostSignificantBits();
}
