using System.Buffers;
using System.Text;
using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>
/// Decodes the backslash escapes of JSON, Go, C, Rust, SQL dumps and shells: <c>\u00e9</c>, <c>\xe9</c>, <c>\351</c>,
/// <c>\n</c>, <c>\"</c>. Unicode escapes become UTF-8.
/// </summary>
internal static class EscapedText
{
    public const string Name = "backslash escapes";

    private const int LongestRune = 4;

    public static void Decode(ReadOnlySpan<byte> run, IViewSink sink)
    {
        if (!run.Contains((byte)'\\'))
            return;
        var view = ArrayPool<byte>.Shared.Rent(run.Length + LongestRune);
        var length = 0;
        var decoded = false;
        for (var i = 0; i < run.Length;)
        {
            var plain = run[i..].IndexOf((byte)'\\') is >= 0 and var next ? next : run.Length - i;
            run.Slice(i, plain).CopyTo(view.AsSpan(length));
            (i, length) = (i + plain, length + plain);
            if (i == run.Length)
                break;
            if (TryEscape(run[i..], view.AsSpan(length), out var taken, out var written))
            {
                decoded = true;
                i += taken;
                length += written;
                continue;
            }

            view[length++] = run[i++];
        }

        if (decoded)
            sink.Take(view.AsSpan(0, length), 0, Name);
        ArrayPool<byte>.Shared.Return(view);
    }

    private static bool TryEscape(ReadOnlySpan<byte> escape, Span<byte> target, out int taken, out int written)
    {
        taken = 2;
        written = 1;
        if (escape.Length < 2)
            return false;
        if (Simple(escape[1]) is { } plain)
        {
            target[0] = plain;
            return true;
        }

        return escape[1] switch
        {
            (byte)'x' => TryByte(escape, 2, 2, 16, target, out taken),
            (byte)'u' when escape[2..].StartsWith("{"u8) => TryBraced(escape, target, out taken, out written),
            (byte)'u' => TryRune(escape, 4, target, out taken, out written),
            (byte)'U' => TryRune(escape, 8, target, out taken, out written),
            (byte)'0' when Number(escape, 1, 3, 8) < 0 => TryByte(escape, 1, 1, 8, target, out taken),
            _ => TryByte(escape, 1, 3, 8, target, out taken),
        };
    }

    private static byte? Simple(byte letter) => letter switch
    {
        < 0x7F when !char.IsAsciiLetterOrDigit((char)letter) => letter,
        (byte)'e' or (byte)'E' => 0x1B,
        (byte)'Z' => 0x1A,
        (byte)'b' => 8,
        (byte)'t' => 9,
        (byte)'n' => 10,
        (byte)'v' => 11,
        (byte)'f' => 12,
        (byte)'r' => 13,
        (byte)'a' => 7,
        _ => null,
    };

    private static bool TryByte(ReadOnlySpan<byte> escape, int start, int digits, int radix, Span<byte> target, out int taken)
    {
        taken = start + digits;
        var value = Number(escape, start, digits, radix);
        if (value is < 0 or > 255)
            return false;
        target[0] = (byte)value;
        return true;
    }

    private static bool TryRune(ReadOnlySpan<byte> escape, int digits, Span<byte> target, out int taken, out int written)
    {
        taken = 2 + digits;
        written = 0;
        var value = Number(escape, 2, digits, 16);

        if (value < 0)
            return false;
        if (value is >= 0xD800 and < 0xDC00 && escape[taken..].StartsWith(@"\u"u8)
            && Number(escape, taken + 2, 4, 16) is >= 0xDC00 and < 0xE000 and var low)
        {
            (value, taken) = (char.ConvertToUtf32((char)value, (char)low), taken + 6);
        }
        else if (value is >= 0xDC80 and <= 0xDCFF)
        {
            // Python writes a byte that is not UTF-8 as a lone surrogate.
            (target[0], written) = ((byte)value, 1);
        }

        if (Rune.TryCreate(value, out var rune))
            written = rune.EncodeToUtf8(target);
        return true;
    }

    /// <summary>Decodes a braced escape such as <c>\u{1f600}</c>, used by Rust and JavaScript.</summary>
    private static bool TryBraced(ReadOnlySpan<byte> escape, Span<byte> target, out int taken, out int written)
    {
        const int Start = 3, Longest = 10;
        taken = escape[..Math.Min(escape.Length, Longest)].IndexOf((byte)'}') + 1;
        written = taken > Start + 1 && Rune.TryCreate(Number(escape, Start, taken - Start - 1, 16), out var rune)
            ? rune.EncodeToUtf8(target)
            : 0;
        return written > 0;
    }

    private static int Number(ReadOnlySpan<byte> escape, int start, int digits, int radix)
    {
        if (escape.Length < start + digits)
            return -1;
        var value = 0L;
        foreach (var digit in escape.Slice(start, digits))
        {
            var one = Alphabets.HexValue(digit);
            if (one < 0 || one >= radix)
                return -1;
            value = (value * radix) + one;
        }

        return value > 0x10FFFF ? -1 : (int)value;
    }
}
