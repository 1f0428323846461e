using System.Globalization;
using System.Numerics;
using System.Text;

namespace Elastickv.Jepsen.Checker.Histories.Edn;

/// <summary>Reads numbers as Clojure writes them: <c>12</c>, <c>-3N</c>, <c>0x1F</c>, <c>017</c>, <c>2r101</c>, <c>1.5M</c>, <c>1/3</c>.</summary>
internal static class EdnNumber
{
    /// <summary>The most decimal digits that always fit in a 64-bit integer.</summary>
    private const int SureDigits = 18;
    private const int Decimal = 10;
    private const int Octal = 8;
    private const int Hexadecimal = 16;

    /// <summary>Parses a plain decimal integer of up to 18 digits, as a fast path.</summary>
    public static bool TryPlain(ReadOnlySpan<byte> word, out long number)
    {
        number = 0;
        var isNegative = word.Length > 0 && word[0] == '-';
        var digits = isNegative ? word[1..] : word;
        if (digits.IsEmpty || digits.Length > SureDigits || (digits[0] == '0' && digits.Length > 1))
            return false;
        foreach (var digit in digits)
        {
            if ((uint)(digit - '0') > 9)
                return false;
            number = (number * Decimal) + (digit - '0');
        }

        number = isNegative ? -number : number;
        return true;
    }

    /// <summary>Parses any Clojure number. One that is not a 64-bit integer is kept as a literal token.</summary>
    public static OperationValue Read(ReadOnlySpan<byte> word)
    {
        var text = Encoding.UTF8.GetString(word);
        var digits = text.TrimStart('+', '-').TrimEnd('N');
        if (!TryWhole(digits, out var size))
            return OperationValue.Of(new Word(text));
        var number = text[0] == '-' ? -size : size;
        return number >= long.MinValue && number <= long.MaxValue ? OperationValue.Of((long)number) : OperationValue.Of(new Word(number.ToString(CultureInfo.InvariantCulture)));
    }

    private static bool TryWhole(string digits, out BigInteger number)
    {
        if (digits.StartsWith("0x", StringComparison.OrdinalIgnoreCase))
            return TryDigits(digits.AsSpan(2), Hexadecimal, out number);
        if (digits.IndexOf('r', StringComparison.OrdinalIgnoreCase) is > 0 and var mark && int.TryParse(digits.AsSpan(0, mark), NumberStyles.None, CultureInfo.InvariantCulture, out var radix))
            return TryDigits(digits.AsSpan(mark + 1), radix, out number);
        return TryDigits(digits, digits.Length > 1 && digits[0] == '0' ? Octal : Decimal, out number);
    }

    private static bool TryDigits(ReadOnlySpan<char> digits, int radix, out BigInteger number)
    {
        number = BigInteger.Zero;
        if (radix == Decimal)
            return BigInteger.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out number);
        foreach (var character in digits)
        {
            var digit = char.IsAsciiDigit(character) ? character - '0' : char.IsAsciiLetter(character) ? char.ToLowerInvariant(character) - 'a' + Decimal : radix;
            if (digit >= radix)
                return false;
            number = (number * radix) + digit;
        }

        return digits.Length > 0;
    }
}
