using System.Buffers;
using System.Buffers.Binary;
using System.Globalization;
using System.Numerics;
using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>
/// Converts lists of decimal, hexadecimal or octal numbers back to bytes. An invalid number ends the current sequence.
/// </summary>
internal static class NumberForms
{
    /// <summary>The number of bytes on a hex dump line. Any further digits belong to its text column.</summary>
    private const int BytesOfALine = 16;

    private delegate int Form(ReadOnlySpan<byte> digits, NumberToken token, Span<byte> target);

    private static readonly (string Name, Form Form)[] Forms = [("numbers", Decimal), ("hexadecimal numbers", Hex), ("hexadecimal words", HexWord), ("octal numbers", Octal)];

    public static void Decode(ReadOnlySpan<byte> run, List<NumberToken> tokens, IViewSink sink)
    {
        if (tokens.Count < NeedleIndex.MinimumNeedle / 8)
            return;
        var view = ArrayPool<byte>.Shared.Rent(run.Length + sizeof(ulong));
        foreach (var (name, form) in Forms)
            Decode(run, tokens, name, form, view, sink);
        ArrayPool<byte>.Shared.Return(view);
    }

    private static void Decode(ReadOnlySpan<byte> run, List<NumberToken> tokens, string name, Form form, byte[] view, IViewSink sink)
    {
        var (length, start, line, ofLine) = (0, 0, 0, 0);
        foreach (var token in tokens)
        {
            if (token.Line != line)
                (line, ofLine) = (token.Line, 0);
            if (line > 0 && ofLine >= BytesOfALine)
                continue;
            var written = form(run.Slice(token.Start, token.Length), token, view.AsSpan(length));
            if (written > 0)
            {
                start = length == 0 ? token.Start : start;
                length += written;
                ofLine += written;
                continue;
            }

            Flush(view, ref length, start, name, sink);
        }

        Flush(view, ref length, start, name, sink);
    }

    private static void Flush(byte[] view, ref int length, int start, string name, IViewSink sink)
    {
        if (length >= NeedleIndex.MinimumNeedle)
            sink.Take(view.AsSpan(0, length), start, name);
        length = 0;
    }

    private static int Decimal(ReadOnlySpan<byte> digits, NumberToken token, Span<byte> target)
    {
        var value = token.IsHex || digits.Length > 3 ? -1 : Number(digits, 10);
        if (value is < 0 or > 255 || (token.IsNegative && value > 128))
            return 0;
        target[0] = (byte)(token.IsNegative ? -value : value);
        return 1;
    }

    /// <summary>
    /// Decodes a hexadecimal number as up to eight big-endian bytes. Returns the count, or 0 if invalid.
    /// </summary>
    private static int Hex(ReadOnlySpan<byte> digits, NumberToken token, Span<byte> target)
    {
        if (digits.Length == 1 && token.IsHex)
        {
            target[0] = (byte)Alphabets.HexValue(digits[0]);
            return 1;
        }

        if (digits.Length % 2 != 0 || digits.Length > 2 * sizeof(ulong))
            return 0;
        for (var i = 0; i < digits.Length; i += 2)
            target[i / 2] = (byte)((Alphabets.HexValue(digits[i]) << 4) | Alphabets.HexValue(digits[i + 1]));
        return digits.Length / 2;
    }

    /// <summary>
    /// Decodes hex digits as a little-endian word of 2, 4 or 8 bytes. After <c>0x</c>, leading zeros are optional.
    /// </summary>
    private static int HexWord(ReadOnlySpan<byte> digits, NumberToken token, Span<byte> target)
    {
        if (token.IsHex ? digits.Length is < 3 or > 16 : digits.Length is not (4 or 8 or 16))
            return 0;
        var word = ulong.Parse(digits, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture);
        BinaryPrimitives.WriteUInt64LittleEndian(target, word);
        return (int)BitOperations.RoundUpToPowerOf2((uint)digits.Length) / 2;
    }

    /// <summary>
    /// Decodes three octal digits as a byte, or six as a little-endian 16-bit word. Returns the byte count, or 0 if
    /// invalid.
    /// </summary>
    private static int Octal(ReadOnlySpan<byte> digits, NumberToken token, Span<byte> target)
    {
        var value = token.IsHex || digits.Length is not (3 or 6) ? -1 : Number(digits, 8);
        if (value < 0 || value >> (digits.Length == 3 ? 8 : 16) != 0)
            return 0;
        target[0] = (byte)value;
        target[1] = (byte)(value >> 8);
        return digits.Length / 3;
    }

    private static int Number(ReadOnlySpan<byte> digits, int radix)
    {
        var value = 0;
        foreach (var digit in digits)
        {
            if (Alphabets.HexValue(digit) is var one && one >= radix)
                return -1;
            value = (value * radix) + one;
        }

        return value;
    }
}
