using System.Buffers.Text;
using System.Text;
using Elastickv.Jepsen.Checker.Explanations.Replay;

namespace Elastickv.Jepsen.Checker.Explanations.Writes;

/// <summary>What the key of a row says.</summary>
/// <param name="Family">What the row holds.</param>
/// <param name="Name">The client's key, item, object or queue.</param>
/// <param name="Part">The member, field or position within it.</param>
internal readonly record struct RowName(RowFamily Family, string Name, string Part = "")
{
    public const string StringPrefix = "!redis|str|";

    private const int Number = sizeof(long);

    private static readonly (string Prefix, RowFamily Family, Func<string, (string, string)> Split)[] Layouts =
    [
        (StringPrefix, RowFamily.RedisString, rest => (rest, "")),
        ("!lst|itm|", RowFamily.ListItem, rest => SplitAt(rest, rest.Length - Number)),
        ("!lst|claim|", RowFamily.Claim, Sized),
        ("!lst|meta|d|", RowFamily.Size, Sized),
        ("!hs|meta|d|", RowFamily.Size, Sized),
        ("!st|meta|d|", RowFamily.Size, Sized),
        ("!zs|meta|d|", RowFamily.Size, Sized),
        ("!hs|fld|", RowFamily.HashField, Sized),
        ("!st|mem|", RowFamily.SetMember, Sized),
        ("!zs|mem|", RowFamily.Score, Sized),
        ("!stream|entry|", RowFamily.StreamEntry, Sized),
        ("!stream|ent|", RowFamily.StreamEntry, Sized),
        ("!ddb|item|", RowFamily.Document, rest => Terminated(rest.Split('|', 3)[^1])),
        ("!s3|obj|head|", RowFamily.Document, rest => Terminated(SplitAt(Terminated(rest).Tail, 2 + Number).Tail)),
        ("!sqs|msg|data|", RowFamily.Message, Queued),
        ("!sqs|msg|dedup|", RowFamily.Deduplication, Queued),
        ("!sqs|msg|vis|", RowFamily.Visibility, Queued),
    ];

    /// <summary>Whether the row holds what a client wrote.</summary>
    public bool IsData => Family >= RowFamily.RedisString;

    public bool IsRedisData => Family is >= RowFamily.RedisString and <= RowFamily.Score;

    /// <summary>Whether each append takes a new row of this family.</summary>
    public bool IsSlot => Family is RowFamily.ListItem or RowFamily.StreamEntry;

    public static RowName Of(Mutation row)
    {
        foreach (var (prefix, family, split) in Layouts)
        {
            if (!row.Key.StartsWith(prefix, StringComparison.Ordinal))
                continue;
            var (name, part) = split(row.Key[prefix.Length..]);
            return new RowName(family, name, part);
        }

        return row.Key.StartsWith('!') ? new RowName(RowFamily.Other, "") : new RowName(RowFamily.RawValue, row.Key);
    }

    /// <summary>The client's key of any row, including a fence, a deadline or the header of a collection.</summary>
    public static string OwnerOf(string key)
    {
        if (Of(new Mutation(key, null)) is { Family: not RowFamily.Other } known)
            return known.Name;
        if (key.Split('|', 4) is ["!sqs", _, _, var queued])
            return Queued(queued + '\0').Item1;
        var rest = key.Split('|', 3)[^1];
        return Sized(rest) is ({ Length: > 0 } name, _) ? name : rest;
    }

    /// <summary>The DynamoDB table of an item, an index entry or a definition; null for any other row.</summary>
    public static string? TableOf(string key) => !key.StartsWith("!ddb|", StringComparison.Ordinal) ? null
        : key.Split('|', 4) is [_, var kind, var table, var rest] ? Decode(kind == "meta" ? rest : table)
        : null;

    /// <summary>Whether a row only exists so that the writers of a Redis key conflict.</summary>
    public static bool IsFence(string key) => key.StartsWith("!redis|txn-wide-", StringComparison.Ordinal);

    private static (string Head, string Tail) SplitAt(string text, int at) =>
        at >= 0 && at <= text.Length ? (text[..at], text[at..]) : ("", "");

    private static (string, string) Sized(string rest) =>
        rest is ['\0', '\0', var high, var low, .. var named] ? SplitAt(named, (high << 8) | low) : ("", "");

    private static (string Head, string Tail) Terminated(string rest) =>
        SplitAt(rest, rest.IndexOf('\0', StringComparison.Ordinal));

    /// <summary>The queue and an id are in base64url, with the queue's generation between them.</summary>
    private static (string, string) Queued(string rest)
    {
        // A partitioned queue has "p|" before its name, and "|" and the number of the partition after it.
        var (queue, tail) = rest.Split('|', 3) is ["p", var name, var after]
            ? (name, SplitAt(after, sizeof(int)).Tail)
            : Terminated(rest);
        return (Decode(queue), Decode(SplitAt(tail, Number).Tail));
    }

    private static string Decode(string text) =>
        Base64Url.IsValid(text) ? Encoding.Latin1.GetString(Base64Url.DecodeFromChars(text)) : "";
}
