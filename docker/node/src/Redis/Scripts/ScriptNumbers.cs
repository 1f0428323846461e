using System.Globalization;

namespace Elastickv.Node.Redis.Scripts;

/// <summary>Converts Lua numbers to replies and arguments as Redis 7.2 and later do on x86-64.</summary>
internal static class ScriptNumbers
{
    /// <summary>Truncates a Lua number to an integer reply. Overflow gives <c>long.MinValue</c>.</summary>
    public static long Truncate(double number) => number < long.MaxValue ? (long)number : long.MinValue;

    /// <summary>Formats a Lua number as a command argument, with the fewest digits that round-trip.</summary>
    public static string Format(double number)
    {
        if (double.IsInteger(number) && Math.Abs(number) <= 1L << 62)
            return ((long)number).ToString(CultureInfo.InvariantCulture);
        if (double.IsNegative(number))
            return "-" + Format(-number);
        if (!double.IsFinite(number))
            return double.IsNaN(number) ? "nan" : "inf";

        var parts = number.ToString("R", CultureInfo.InvariantCulture).Split('E');
        var all = parts[0].Replace(".", "", StringComparison.Ordinal);
        var digits = all.Trim('0');
        var exponent = (parts is [_, var power] ? int.Parse(power, CultureInfo.InvariantCulture) : 0)
            + parts[0].Split('.')[0].Length - 1 - all.AsSpan().IndexOfAnyExcept('0');
        var zeros = exponent + 1 - digits.Length;
        if (zeros is >= 0 and < 8)
            return digits.PadRight(exponent + 1, '0');
        if (zeros < 0 && (zeros > -7 || Math.Abs(exponent) < 4))
            return exponent < 0 ? "0." + digits.PadLeft(-zeros, '0') : digits.Insert(exponent + 1, ".");
        return string.Create(CultureInfo.InvariantCulture, $"{digits.Insert(1, ".").TrimEnd('.')}e{exponent:+0;-0}");
    }
}
