using System.Buffers.Text;
using Elastickv.Node.Redis.Data;
using Elastickv.Node.Redis.Protocol;

namespace Elastickv.Node.Redis.Commands;

internal static class ArgumentReader
{
    public static long Integer(this Arguments arguments, int index) =>
        RespInteger.TryParse(arguments[index], out long value) ? value : throw CommandException.NotAnInteger();

    public static double Float(this Arguments arguments, int index) => ParseFloat(arguments[index]);

    /// <summary>Parses a blocking pop's last argument as a timeout in seconds; 0 means none.</summary>
    public static double Timeout(this Arguments arguments) =>
        Utf8Parser.TryParse(arguments[arguments.Count - 1], out double seconds, out int consumed)
        && consumed == arguments[arguments.Count - 1].Length && double.IsFinite(seconds) && seconds >= 0
            ? seconds
            : throw new CommandException("ERR timeout is not a float or out of range");

    public static bool Is(this Arguments arguments, int index, ReadOnlySpan<byte> upperCaseWord) =>
        System.Text.Ascii.EqualsIgnoreCase(arguments[index], upperCaseWord);

    /// <summary>
    /// Parses a float, allowing infinities. Normalizes -0 to 0, since equal scores must encode equally.
    /// </summary>
    public static double ParseFloat(ReadOnlySpan<byte> text)
    {
        if (System.Text.Ascii.EqualsIgnoreCase(text, "inf"u8) || System.Text.Ascii.EqualsIgnoreCase(text, "+inf"u8))
            return double.PositiveInfinity;
        if (System.Text.Ascii.EqualsIgnoreCase(text, "-inf"u8))
            return double.NegativeInfinity;
        if (!Utf8Parser.TryParse(text, out double value, out int consumed) || consumed != text.Length || !double.IsFinite(value))
            throw CommandException.NotAFloat();
        return value + 0.0;
    }

    /// <summary>
    /// Returns the key's type if it is the wanted one or the key is absent; otherwise throws WRONGTYPE.
    /// </summary>
    public static RedisType OrWrongType(this RedisType actual, RedisType wanted) =>
        actual == wanted || actual == RedisType.None ? actual : throw CommandException.WrongType();
}
