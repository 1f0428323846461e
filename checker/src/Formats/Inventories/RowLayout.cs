using System.Text;

namespace Elastickv.Jepsen.Checker.Formats.Inventories;

/// <summary>One row of the table of layouts.</summary>
/// <param name="Prefix">What the keys begin with.</param>
/// <param name="Family">What the rows hold.</param>
/// <param name="Shape">Where their keys have the client's key.</param>
/// <param name="Line">The line that lists it.</param>
/// <param name="Model">The line that describes it: its own, or the one that it is read like.</param>
internal sealed record RowLayout(
    string Prefix, RowFamily Family, KeyShape Shape, InventoryLine Line, InventoryLine Model)
{
    public const int LongestPrefix = 64;

    public const string S3 = "s3", Sqs = "sqs", DynamoDb = "dynamodb";

    /// <summary>The reference node's streams, whose entries are not protobuf messages.</summary>
    public const string PlainStream = "plain-stream";

    public byte[] Bytes { get; } = Encoding.Latin1.GetBytes(Prefix);

    /// <summary>The type of Redis collection, or the service; otherwise empty.</summary>
    public string Type => Model.Type;

    /// <summary>The prefix that it is read like, or its own.</summary>
    public string ReadAs => Line.Like ?? Prefix;

    public bool HasVersions => Family is not (RowFamily.Metadata or RowFamily.Registry or RowFamily.RewriteCursor);

    public static bool IsInWord(char letter) => char.IsAsciiLetterOrDigit(letter) || letter is '_' or '-';

    /// <summary>A prefix ends at the end of a word, and that of a header does not cover longer prefixes.</summary>
    public bool Covers(ReadOnlySpan<byte> key)
    {
        if (!key.StartsWith(Bytes))
            return false;
        var rest = key[Bytes.Length..];
        if (rest.IsEmpty || !IsInWord((char)rest[0]))
            return true;
        return !IsInWord(Prefix[^1]) && !(Family == RowFamily.Header
            && rest.IndexOfAnyExceptInRange((byte)'a', (byte)'z') is > 0 and var end
            && rest[end..] is [(byte)'|', 0, 0, _, _, _, ..]);
    }
}
