using System.Globalization;
using System.Numerics;

namespace Elastickv.Node.Dynamo.Values;

/// <summary>
/// An exact decimal of up to 38 digits, normalized to a mantissa without trailing zeros and an exponent.
/// </summary>
internal readonly record struct Number : IComparable<Number>
{
    private const int MaxDigits = 38, MaxMagnitude = 125, MinMagnitude = -130, MaxText = 400;

    private Number(BigInteger digits, int exponent)
    {
        while (!digits.IsZero && digits % 10 == 0)
            (digits, exponent) = (digits / 10, exponent + 1);
        int length = BigInteger.Abs(digits).ToString(CultureInfo.InvariantCulture).Length;
        int magnitude = exponent + length - 1;
        if (length > MaxDigits)
            throw DynamoException.Validation("Attempting to store more than 38 significant digits in a Number");
        if (!digits.IsZero && magnitude is > MaxMagnitude or < MinMagnitude)
            throw DynamoException.Validation(
                $"Number {(magnitude > 0 ? "overflow" : "underflow")}. Attempting to store a number with magnitude "
                    + $"{(magnitude > 0 ? "larger" : "smaller")} than supported range");
        (Digits, Exponent) = (digits, digits.IsZero ? 0 : exponent);
    }

    private BigInteger Digits { get; }

    private int Exponent { get; }

    /// <exception cref="DynamoException">The text is no number, or one that does not fit.</exception>
    public static Number Parse(string text)
    {
        int e = text.AsSpan().IndexOfAny('e', 'E');
        string mantissa = e < 0 ? text : text[..e];
        int exponent = 0;
        int point = mantissa.IndexOf('.', StringComparison.Ordinal);
        string digits = point < 0 ? mantissa : mantissa.Remove(point, 1);
        if (text.Length > MaxText || !digits.AsSpan().ContainsAnyInRange('0', '9')
            || !BigInteger.TryParse(digits, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out BigInteger value)
            || (e >= 0 && !int.TryParse(text.AsSpan(e + 1), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out exponent)))
            throw DynamoException.Validation("The parameter cannot be converted to a numeric value");
        return new Number(value, Math.Clamp(exponent, -2 * MaxText, 2 * MaxText) - (point < 0 ? 0 : mantissa.Length - point - 1));
    }

    public static Number operator +(Number one, Number other)
    {
        (BigInteger a, BigInteger b, int exponent) = Align(one, other);
        return new Number(a + b, exponent);
    }

    public static Number operator -(Number one, Number other)
    {
        (BigInteger a, BigInteger b, int exponent) = Align(one, other);
        return new Number(a - b, exponent);
    }

    public int CompareTo(Number other)
    {
        (BigInteger a, BigInteger b, _) = Align(this, other);
        return a.CompareTo(b);
    }

    /// <summary>Formats the number without an exponent.</summary>
    public override string ToString()
    {
        string digits = BigInteger.Abs(Digits).ToString(CultureInfo.InvariantCulture);
        if (Exponent >= 0)
            digits += new string('0', Exponent);
        else
            digits = digits.PadLeft(1 - Exponent, '0').Insert(Math.Max(digits.Length, 1 - Exponent) + Exponent, ".");
        return Digits.Sign < 0 ? "-" + digits : digits;
    }

    private static (BigInteger One, BigInteger Other, int Exponent) Align(Number one, Number other)
    {
        int exponent = Math.Min(one.Exponent, other.Exponent);
        return (one.Digits * BigInteger.Pow(10, one.Exponent - exponent), other.Digits * BigInteger.Pow(10, other.Exponent - exponent), exponent);
    }
}
