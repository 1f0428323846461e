namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

/// <summary>Writes a deflate stream bit by bit, with the tables of RFC 1951 §3.2.5 and §3.2.6.</summary>
internal sealed class ForgedDeflate
{
    public static readonly int[] Lengths = [3, 4, 5, 6, 7, 8, 9, 10, 11, 13, 15, 17, 19, 23, 27, 31, 35, 43, 51, 59, 67, 83, 99, 115, 131, 163, 195, 227, 258];

    public static readonly int[] Distances =
        [1, 2, 3, 4, 5, 7, 9, 13, 17, 25, 33, 49, 65, 97, 129, 193, 257, 385, 513, 769, 1025, 1537, 2049, 3073, 4097, 6145, 8193, 12289, 16385, 24577];

    private static readonly int[] LengthBits = [0, 0, 0, 0, 0, 0, 0, 0, 1, 1, 1, 1, 2, 2, 2, 2, 3, 3, 3, 3, 4, 4, 4, 4, 5, 5, 5, 5, 0];
    private static readonly int[] DistanceBits = [0, 0, 0, 0, 1, 1, 2, 2, 3, 3, 4, 4, 5, 5, 6, 6, 7, 7, 8, 8, 9, 9, 10, 10, 11, 11, 12, 12, 13, 13];

    private readonly List<byte> _bytes = [];
    private int _bits;

    public ForgedDeflate Number(int value, int bits)
    {
        for (var i = 0; i < bits; i++, _bits++)
        {
            if (_bits % 8 == 0)
                _bytes.Add(0);
            _bytes[^1] |= (byte)(((value >> i) & 1) << (_bits % 8));
        }

        return this;
    }

    public ForgedDeflate Code(int code, int bits)
    {
        for (var i = bits - 1; i >= 0; i--)
            Number(code >> i, 1);
        return this;
    }

    public ForgedDeflate Block(int type, bool last = false) => Number(last ? 1 : 0, 1).Number(type, 2);

    public ForgedDeflate Stored(int length, bool last = false) => Block(0, last).Number(0, -_bits & 7).Number(length, 16).Number(~length, 16).Number(-1, 8 * length);

    public ForgedDeflate Symbol(int symbol) => symbol switch
    {
        < 144 => Code(0x30 + symbol, 8),
        < 256 => Code(0x190 + symbol - 144, 9),
        < 280 => Code(symbol - 256, 7),
        _ => Code(0xC0 + symbol - 280, 8),
    };

    public ForgedDeflate Literals(int count, int literal = 'a') => Enumerable.Repeat(literal, count).Aggregate(this, (stream, symbol) => stream.Symbol(symbol));

    public ForgedDeflate Copy(int length, int distance)
    {
        var (size, far) = (Array.FindLastIndex(Lengths, first => first <= length), Array.FindLastIndex(Distances, first => first <= distance));
        return Symbol(257 + size).Number(length - Lengths[size], LengthBits[size]).Code(far, 5).Number(distance - Distances[far], DistanceBits[far]);
    }

    public ForgedDeflate End() => Symbol(256);

    /// <summary>With zeros behind it, so that nothing passes for want of bytes.</summary>
    public byte[] ToArray(int zeros = 400) => [.. _bytes, .. new byte[zeros]];
}
