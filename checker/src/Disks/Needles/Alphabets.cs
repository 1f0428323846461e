using System.Buffers;

namespace Elastickv.Jepsen.Checker.Disks.Needles;

internal static class Alphabets
{
    private const string Letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

    /// <summary>Printable ASCII, tab and line ends.</summary>
    public static readonly SearchValues<byte> PlainText = SearchValues.Create([(byte)'\t', (byte)'\n', (byte)'\r', .. Range(0x20, 0x7E)]);

    /// <summary>The bytes that occur in UTF-8 for characters up to U+00FF.</summary>
    public static readonly SearchValues<byte> Latin = SearchValues.Create([.. Range(0x00, 0xBF), 0xC2, 0xC3]);

    /// <summary>The bytes that can appear unescaped in a quoted Go or JSON string.</summary>
    public static readonly SearchValues<byte> Quoted = SearchValues.Create([(byte)'\t', (byte)'\n', (byte)'\r', .. Range(0x20, 0x7E), .. Range(0x80, 0xBF), .. Range(0xC2, 0xF4)]);

    /// <summary>The digits and separators of number lists and hex dumps.</summary>
    public static readonly LetterSet Numbers = new(SearchValues.Create("0123456789abcdefABCDEFxX ,:;-[](){}\t\r\n"u8));

    /// <summary>The lowercase base32 alphabet.</summary>
    public static readonly LetterSet Base32 = new(SearchValues.Create("abcdefghijklmnopqrstuvwxyz234567"u8));

    public static readonly LetterSet Base32Capitals = new(SearchValues.Create("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"u8));

    /// <summary>The Ascii85 alphabet, including <c>z</c> for four zero bytes.</summary>
    public static readonly SearchValues<byte> Ascii85 = SearchValues.Create([.. Range('!', 'u'), (byte)'z']);

    /// <summary>The Ascii85 characters that are rare in text and other encodings.</summary>
    public static readonly SearchValues<byte> RareSigns = SearchValues.Create("!#$&'()*;<>?@[]^`"u8);

    /// <summary>Base64 and base64url, which contain the hexadecimal digits.</summary>
    public static readonly SearchValues<byte> Word = SearchValues.Create([.. Letters.Select(letter => (byte)letter), .. "+/-_"u8]);

    public static readonly SearchValues<byte> Hex = SearchValues.Create("0123456789ABCDEFabcdef"u8);

    public static readonly LetterSet HexLetters = new(Hex);

    /// <summary>The value of a hexadecimal digit, or -1.</summary>
    public static int HexValue(byte digit) => digit switch
    {
        >= (byte)'0' and <= (byte)'9' => digit - '0',
        >= (byte)'a' and <= (byte)'f' => digit - 'a' + 10,
        >= (byte)'A' and <= (byte)'F' => digit - 'A' + 10,
        _ => -1,
    };

    private static IEnumerable<byte> Range(int first, int last) => Enumerable.Range(first, last - first + 1).Select(value => (byte)value);
}
