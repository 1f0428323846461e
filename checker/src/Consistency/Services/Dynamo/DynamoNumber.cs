using System.Globalization;
using System.Numerics;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>An exact DynamoDB number: up to 38 significant digits, from 1E-130 to below 1E+126.</summary>
/// <param name="Units">The value in units of 1E-168.</param>
internal readonly partial record struct DynamoNumber(BigInteger Units)
{
    private const int MaxDigits = 38, MinExponent = -130, MaxExponent = 125, Scale = MaxDigits - MinExponent;

    /// <exception cref="InvalidDataException">DynamoDB refuses it.</exception>
    public static DynamoNumber Parse(string text)
    {
        var (sign, digits, exponent) = Split(text);
        return new DynamoNumber(
            BigInteger.Parse(sign + digits, CultureInfo.InvariantCulture) * BigInteger.Pow(10, exponent + Scale));
    }

    /// <summary>Normalizes a number to decimal notation without an exponent or redundant zeros.</summary>
    /// <exception cref="InvalidDataException">DynamoDB refuses it.</exception>
    public static string Canonical(string text)
    {
        var (sign, digits, exponent) = Split(text);
        var padded = digits.PadLeft(Math.Max(0, 1 - exponent), '0');
        return sign
            + (exponent >= 0 ? digits + new string('0', exponent) : padded.Insert(padded.Length + exponent, "."));
    }

    /// <exception cref="InvalidDataException">DynamoDB cannot store it.</exception>
    public string Format() => Canonical(FormattableString.Invariant($"{Units}E-{Scale}"));

    private static (string Sign, string Digits, int Exponent) Split(string text)
    {
        var parts = Spelling().Match(text) is { Success: true } match
            ? match.Groups
            : throw new InvalidDataException("no number");
        var all = (parts["whole"].Value + parts["fraction"].Value).TrimStart('0');
        var digits = all.TrimEnd('0');
        if (digits.Length == 0)
            return ("", "0", 0);
        var exponent = all.Length - digits.Length - parts["fraction"].Length
            + (parts["power"].Success ? int.Parse(parts["power"].ValueSpan, CultureInfo.InvariantCulture) : 0);
        return digits.Length > MaxDigits || exponent + digits.Length - 1 is < MinExponent or > MaxExponent
            ? throw new InvalidDataException("a number out of range")
            : (text[0] == '-' ? "-" : "", digits, exponent);
    }

    [GeneratedRegex(
        @"^[+-]?(?=\.?[0-9])(?<whole>[0-9]*)(\.(?<fraction>[0-9]*))?([eE](?<power>[+-]?[0-9]{1,9}))?\z",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Spelling();
}
