using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Disks.Carving;

/// <summary>A way to write a length in front of the bytes that it counts.</summary>
/// <param name="Bits">The bits of the length in each byte: 7 for a varint.</param>
internal readonly record struct LengthField(int Width, int Bits, bool IsBigEndian = false)
{
    /// <summary>The length of the longest envelope that is looked for.</summary>
    public const int Longest = 64 << 20;

    public static ImmutableArray<LengthField> All { get; } =
    [
        new(8, 8), new(4, 7), new(3, 7), new(2, 7), new(1, 7), new(4, 8),
        new(8, 8, IsBigEndian: true), new(4, 8, IsBigEndian: true), new(2, 8), new(2, 8, IsBigEndian: true),
    ];

    /// <summary>Returns the length that the last bytes hold, or -1 if they cannot be such a field.</summary>
    public int ReadAtEnd(ReadOnlySpan<byte> bytes)
    {
        // The highest byte rules out most guesses at once.
        if (bytes.Length < Width || (Width * Bits >= 32 && bytes[IsBigEndian ? ^Width : ^1] > Longest >> 24))
            return -1;
        var length = 0L;
        for (var place = 0; place < Width; place++)
        {
            var digit = bytes[IsBigEndian ? ^(Width - place) : ^(place + 1)];
            if (Bits == 7 && (place == 0 ? digit is 0 or >= 0x80 : digit < 0x80))
                return -1;
            length = (length << Bits) | (uint)(digit & ((1 << Bits) - 1));
            if (length > Longest)
                return -1;
        }

        return (int)length;
    }

    /// <summary>Returns the field in which the same writer would put another length.</summary>
    public LengthField Resize(int length) => Bits == 7 ? this with { Width = (int.Log2(length) / 7) + 1 } : this;
}
