using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>
/// Cheaply validates the start of a possible deflate stream (RFC 1951). Random data has a zlib header every 13 KiB, and
/// starting a decompressor for each would cost more than the whole search.
/// </summary>
internal ref struct DeflateProbe
{
    private const int MaximumBlocks = 4;
    private const int SymbolsToTry = 48;
    private const int AnyLiteral = 0;
    private const int EndOfBlock = 256;
    private const int LastLength = 285;
    private const int LastDistance = 29;
    private DeflateBits _bits;
    private long _produced;

    private enum Block
    {
        Illegal,

        /// <summary>The examined part of the block is valid.</summary>
        Plausible,
        Ended,
    }

    /// <summary>
    /// Checks whether the bytes could start a deflate stream long enough to contain a search needle. Truncated input
    /// counts as valid.
    /// </summary>
    public static bool LooksValid(ReadOnlySpan<byte> bytes)
    {
        var probe = new DeflateProbe { _bits = new DeflateBits(bytes) };
        for (var block = 0; block < MaximumBlocks; block++)
        {
            var last = probe._bits.Take(1) != 0;
            var seen = probe.ProbeBlock(probe._bits.Take(2));
            if (probe._bits.Overrun || seen == Block.Plausible)
                return true;
            if (seen == Block.Illegal)
                return false;
            if (last)
                return probe._produced >= NeedleIndex.MinimumNeedle;
        }

        return true;
    }

    private Block ProbeBlock(int type) => type switch
    {
        0 => Stored(),
        1 => WithFixedCodes(),
        2 => DeflateCodes.LookLegal(ref _bits) ? Block.Plausible : Block.Illegal,
        _ => Block.Illegal,
    };

    private Block Stored()
    {
        _bits.SkipToByte();
        var length = _bits.Take(16);
        if ((length ^ _bits.Take(16)) != 0xFFFF)
            return Block.Illegal;
        _produced += length;
        _bits.Skip(8L * length);
        return _produced >= NeedleIndex.MinimumNeedle ? Block.Plausible : Block.Ended;
    }

    /// <summary>
    /// Checks the start of a fixed-Huffman block for invalid symbols and out-of-range back-references.
    /// </summary>
    private Block WithFixedCodes()
    {
        for (var i = 0; i < SymbolsToTry && !_bits.Overrun; i++)
        {
            var symbol = FixedSymbol();
            if (symbol == EndOfBlock)
                return Block.Ended;
            if (symbol > LastLength)
                return Block.Illegal;
            var length = symbol == AnyLiteral ? 1 : CopyLength(symbol);
            if (symbol != AnyLiteral && CopyDistance(_bits.TakeReversed(5)) > _produced)
                return Block.Illegal;
            _produced += length;
        }

        return Block.Plausible;
    }

    /// <summary>Reads a fixed-Huffman symbol. All literals are returned as <c>AnyLiteral</c>.</summary>
    private int FixedSymbol()
    {
        var code = _bits.TakeReversed(7);
        if (code < 0x18)
            return EndOfBlock + code;
        code = (code << 1) | _bits.Take(1);
        if (code < 0xC0)
            return AnyLiteral;
        if (code < 0xC8)
            return 280 + code - 0xC0;
        _bits.Skip(1);
        return AnyLiteral;
    }

    private int CopyLength(int symbol)
    {
        const int Longest = 258;
        if (symbol == LastLength)
            return Longest;
        var extra = symbol < 265 ? 0 : (symbol - 261) / 4;
        var first = symbol < 265 ? symbol - 254 : ((4 + ((symbol - 261) & 3)) << extra) + 3;
        return first + _bits.Take(extra);
    }

    /// <summary>Reads a back-reference distance. Returns <c>int.MaxValue</c> for an invalid code.</summary>
    private int CopyDistance(int code)
    {
        if (code > LastDistance)
            return int.MaxValue;
        var extra = code < 4 ? 0 : (code - 2) / 2;
        var first = code < 4 ? code + 1 : ((2 + (code & 1)) << extra) + 1;
        return first + _bits.Take(extra);
    }
}
