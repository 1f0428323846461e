using System.Buffers.Binary;
using System.Text;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

/// <summary>Rows in elastickv's layout, as <c>LoggedRun.Entry</c> takes them. Null deletes a row.</summary>
internal static class TestRows
{
    public static string Text(string key, string? value) =>
        Row($"!redis|str|{key}", value is null ? null : $"\u00ff\u0001\0{value}");

    public static string Item(string list, int at, string? value = null) =>
        Row($"!lst|itm|{list}{Number(at ^ long.MinValue)}", value);

    public static string[] Push(string list, int at, string value) =>
        [Item(list, at, value), $"!lst|meta|d|{Sized(list)}{value}={Number(0)}{Number(1)}"];

    public static string[] Pop(string list, int at, string id) =>
        [Item(list, at), $"!lst|claim|{Sized(list)}{at}=", $"!lst|meta|d|{Sized(list)}{id}={Number(1)}{Number(-1)}"];

    public static string Field(string hash, string name, string? value) => Row($"!hs|fld|{Sized(hash)}{name}", value);

    public static string Member(string set, string name, string? value = "") =>
        Row($"!st|mem|{Sized(set)}{name}", value);

    public static string[] Score(string set, string name, double score) =>
    [
        $"!zs|mem|{Sized(set)}{name}={Number(BitConverter.DoubleToInt64Bits(score))}",
        $"!zs|scr|{Sized(set)}{Number(BitConverter.DoubleToInt64Bits(score) ^ long.MinValue)}{name}=",
    ];

    /// <param name="type"><c>hs</c>, <c>st</c> or <c>zs</c>.</param>
    public static string Header(string type, string key, long? length) =>
        Row($"!{type}|meta|{Sized(key)}", length is { } count ? Number(count) : null);

    public static string Number(long value)
    {
        var bytes = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(bytes, value);
        return Encoding.Latin1.GetString(bytes);
    }

    public static string Sized(string key) => Number(key.Length)[^sizeof(int)..] + key;

    private static string Row(string key, string? value) => value is null ? key : $"{key}={value}";
}
