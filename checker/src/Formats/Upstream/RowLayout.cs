using System.Text;

namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>Describes the rows that share one key prefix: their contents and key encoding.</summary>
/// <param name="Line">The inventory entry that declares the prefix.</param>
/// <param name="Model">The entry that defines the format: the same one, or its <c>like</c> target.</param>
internal sealed record RowLayout(
    string Prefix, RowFamily Family, KeyShape Shape, InventoryLine Line, InventoryLine Model)
{
    public const int LongestPrefix = 64;

    public const string S3 = "s3", Sqs = "sqs", DynamoDb = "dynamodb";

    /// <summary>The row type of the reference node's Redis streams, whose entries are not protobuf messages.</summary>
    public const string PlainStream = "plain-stream";

    /// <summary>Follows the registry's prefix in a row that is no registration, since no key has the id 0.</summary>
    public const string NoKey = "\0\0\0\0";

    public byte[] Bytes { get; } = Encoding.Latin1.GetBytes(Prefix);

    /// <summary>The Redis collection type or the service that the rows belong to; otherwise empty.</summary>
    public string Type => Model.Type;

    /// <summary>The built-in prefix that this layout is an alias of, or else its own prefix.</summary>
    public string ReadAs => Line.Like ?? Prefix;

    public bool HasVersions => Family is not (RowFamily.Metadata or RowFamily.Registry or RowFamily.RewriteCursor);

    public static bool IsInWord(char letter) => char.IsAsciiLetterOrDigit(letter) || letter is '_' or '-';

    /// <summary>
    /// Checks whether a row key starts with this layout's prefix, ending at a word boundary. A header layout excludes
    /// rows whose own prefix merely extends the header's.
    /// </summary>
    public bool Covers(ReadOnlySpan<byte> key)
    {
        if (!key.StartsWith(Bytes))
            return false;
        var rest = key[Bytes.Length..];
        if (Family == RowFamily.Registry && rest is [0, 0, 0, 0, ..])
            return false;
        if (rest.IsEmpty || !IsInWord((char)rest[0]))
            return true;
        return !IsInWord(Prefix[^1]) && !(Family == RowFamily.Header
            && rest.IndexOfAnyExceptInRange((byte)'a', (byte)'z') is > 0 and var end
            && rest[end..] is [(byte)'|', 0, 0, _, _, _, ..]);
    }
}
