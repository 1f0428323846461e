using System.Text;
using System.Text.Json;

namespace Elastickv.Jepsen.Cli.Launch.Projects;

/// <summary>Changes the text of a project file, and keeps its comments and layout.</summary>
internal static class ProjectEditor
{
    private static readonly JsonReaderOptions Syntax =
        new() { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };

    /// <summary>Gives a key that the file has another text as its value. All other bytes stay.</summary>
    public static byte[] Replace(byte[] file, string key, string value)
    {
        var skipped = file.AsSpan().StartsWith(Encoding.UTF8.Preamble) ? Encoding.UTF8.Preamble.Length : 0;
        var reader = new Utf8JsonReader(file.AsSpan(skipped), Syntax);
        reader.Read();
        while (reader.Read() && !reader.ValueTextEquals(key))
            reader.Skip();
        reader.Read();
        var start = skipped + (int)reader.TokenStartIndex;
        reader.Skip();
        var end = skipped + (int)reader.BytesConsumed;
        return [.. file[..start], .. JsonSerializer.SerializeToUtf8Bytes(value), .. file[end..]];
    }

    /// <summary>Adds values to the list of a key, which may be missing, null or a single value.</summary>
    /// <param name="text">A project file that was read without an error.</param>
    public static string Append(string text, string key, IEnumerable<string> values)
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        var newline = text.Contains("\r\n", StringComparison.Ordinal) ? "\r\n" : "\n";
        var items = string.Join(", ", values.Select(value => JsonSerializer.Serialize(value)));
        var reader = new Utf8JsonReader(bytes, Syntax);
        reader.Read();
        var (top, comma) = ((int)reader.BytesConsumed, "");
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName && !reader.ValueTextEquals(key))
        {
            reader.Skip();
            comma = ",";
        }

        if (reader.TokenType != JsonTokenType.PropertyName)
            return $"{Slice(..top)}{newline}  \"{key}\": [{items}]{comma}{Slice(top..)}";
        reader.Read();
        var (start, end) = ((int)reader.TokenStartIndex, (int)reader.BytesConsumed);
        if (reader.TokenType != JsonTokenType.StartArray)
        {
            var old = reader.TokenType == JsonTokenType.Null ? "" : $"{Slice(start..end)}, ";
            return $"{Slice(..start)}[{old}{items}]{Slice(end..)}";
        }

        var last = end;
        while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
            last = (int)reader.BytesConsumed;
        if (last == end)
            return $"{Slice(..end)}{items}{Slice(end..)}";

        // A comment after the last item is about that item, so a list of several lines grows at its top.
        return Slice(last..(int)reader.TokenStartIndex).Trim(' ', ',') is ""
            ? $"{Slice(..last)}, {items}{Slice(last..)}"
            : $"{Slice(..end)}{newline}    {items},{Slice(end..)}";

        string Slice(Range range) => Encoding.UTF8.GetString(bytes.AsSpan(range));
    }
}
