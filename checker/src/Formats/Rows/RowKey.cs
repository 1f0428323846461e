using System.Buffers.Text;
using System.Text;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.Rows;

/// <summary>A row key, parsed according to the layout of its prefix.</summary>
/// <param name="Text">The key without its version, with one character for each byte.</param>
/// <param name="Layout">Null for a client's raw key, and for a prefix that is not listed.</param>
internal readonly record struct RowKey(string Text, RowLayout? Layout)
{
    private const int Number = sizeof(long);

    public RowFamily Family => Layout?.Family ?? (IsInternal(Text) ? RowFamily.Unlisted : RowFamily.RawValue);

    /// <summary>The part of the key after the layout's prefix.</summary>
    public string Rest => Text[(Layout?.Prefix.Length ?? 0)..];

    /// <summary>The name of the client's key, item, object or queue to which the row belongs.</summary>
    public string Owner => Split().Owner;

    /// <summary>The DynamoDB table of an item, an index entry or a definition; null for any other row.</summary>
    public string? Table => Layout?.Type == RowLayout.DynamoDb && Decode(Rest.Split('|', 2)[0]) is [_, ..] name
        ? name
        : null;

    public static RowKey Parse(string key)
    {
        Span<byte> head = stackalloc byte[Math.Min(key.Length, RowLayout.LongestPrefix + 1)];
        Encoding.Latin1.GetBytes(key.AsSpan(0, head.Length), head);
        return new RowKey(key, Inventory.Current.FindLayout(head));
    }

    public static RowKey Parse(ReadOnlySpan<byte> key) => Parse(Encoding.Latin1.GetString(key));

    /// <summary>Checks whether a key has the <c>!txn|</c> prefix, which clients may not write.</summary>
    public static bool IsReserved(ReadOnlySpan<byte> key) => key.StartsWith(RowNames.ReservedBytes);

    /// <inheritdoc cref="IsReserved(ReadOnlySpan{byte})"/>
    public static bool IsReserved(string key) => key.StartsWith(RowNames.Reserved, StringComparison.Ordinal);

    /// <summary>
    /// Splits the row key into the client's key and the member, field or position. Both are empty if it is malformed.
    /// </summary>
    public (string Owner, string Part) Split() => Layout?.Shape switch
    {
        KeyShape.Whole => (Rest, ""),
        KeyShape.Sized => Sized(Rest),
        KeyShape.Numbered => SplitAt(Rest, Text.Length - Layout.Prefix.Length - Number),
        KeyShape.Item => Terminated(Rest.Split('|', 3)[^1]),
        KeyShape.Object => Terminated(SplitAt(Terminated(Rest).Tail, 2 + Number).Tail),
        KeyShape.Queued => Queued(Rest),
        _ when Family == RowFamily.RawValue => (Text, ""),
        null when Text.IndexOf("|\0\0", StringComparison.Ordinal) is > 0 and var bar => Sized(Text[(bar + 1)..]),
        _ => Text.Split('|', 3)[^1] is var rest && Sized(rest) is ([_, ..], _) sized ? sized : (rest, ""),
    };

    private static bool IsInternal(string key) =>
        key.StartsWith('!') || (key.StartsWith('_') && key.Contains('|', StringComparison.Ordinal));

    private static (string Head, string Tail) SplitAt(string text, int at) =>
        at >= 0 && at <= text.Length ? (text[..at], text[at..]) : ("", "");

    private static (string, string) Sized(string rest) =>
        rest is ['\0', '\0', var high, var low, .. var named] ? SplitAt(named, (high << 8) | low) : ("", "");

    private static (string Head, string Tail) Terminated(string rest) =>
        SplitAt(rest, rest.IndexOf('\0', StringComparison.Ordinal));

    private static (string, string) Queued(string rest)
    {
        // A partitioned queue has "p|" before its name, and "|" and the number of the partition after it.
        var (queue, tail) = rest.Split('|', 3) is ["p", var name, var after] ? (name, SplitAt(after, sizeof(int)).Tail)
            : rest.Contains('\0', StringComparison.Ordinal) ? Terminated(rest)
            : (rest, "");
        return (Decode(queue), Decode(SplitAt(tail, Number).Tail));
    }

    private static string Decode(string text) =>
        Base64Url.IsValid(text) ? Encoding.Latin1.GetString(Base64Url.DecodeFromChars(text)) : "";
}
