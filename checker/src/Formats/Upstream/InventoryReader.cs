using System.Collections.Immutable;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>Parses an inventory: a JSON list of objects, with comments and trailing commas.</summary>
internal static class InventoryReader
{
    public static readonly JsonReaderOptions Syntax =
        new() { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };

    private static readonly string[] Topics = Array.ConvertAll(Enum.GetValues<Topic>(), InventoryLine.FieldOf);

    /// <param name="json">The text, without a byte order mark.</param>
    /// <param name="file">The project's file; null for the shipped inventory.</param>
    /// <exception cref="MalformedInputException">It is not such a list.</exception>
    public static List<InventoryLine> Parse(ReadOnlySpan<byte> json, string? file)
    {
        var reader = new Utf8JsonReader(json, Syntax);
        var (lines, number, counted) = (new List<InventoryLine>(), 1, 0);
        try
        {
            if (!reader.Read() || reader.TokenType != JsonTokenType.StartArray)
                throw new FormatException("the file must be a list: put its lines between [ and ]");
            while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
            {
                number += json[counted..(int)reader.TokenStartIndex].Count((byte)'\n');
                counted = (int)reader.TokenStartIndex;
                lines.Add(ReadLine(ref reader, file is null) with { Place = file is null ? null : (file, number) });
            }

            reader.Read();
            return lines;
        }
        catch (JsonException e)
        {
            const string Reason = "this is not valid JSON: put the lines between [ and ], with a comma after each";
            throw new MalformedInputException(file ?? "", (e.LineNumber ?? 0) + 1, Reason, e);
        }
        catch (Exception e) when (e is FormatException or InvalidOperationException)
        {
            var reason = e is FormatException ? e.Message : "a string is not valid Unicode: save the file as UTF-8";
            throw new MalformedInputException(file ?? "", number, reason, e);
        }
    }

    private static InventoryLine ReadLine(ref Utf8JsonReader reader, bool isShipped)
    {
        var (line, seen) = (new InventoryLine(default, []), new HashSet<string>(StringComparer.Ordinal));
        var isObject = reader.TokenType == JsonTokenType.StartObject;
        while (isObject && reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var name = reader.GetString()!;
            reader.Read();
            line = name switch
            {
                _ when !seen.Add(name) => throw new FormatException($"\"{name}\" is given twice: remove one"),
                "like" => line with { Like = ReadText(ref reader, name) },
                "is" => line with { Is = ReadText(ref reader, name) },
                "tested-by" => line with { TestedBy = ReadText(ref reader, name) },
                "writes" => line with { Writes = ReadTexts(ref reader, name) },
                "max-bytes" => line with { MaxBytes = ReadSize(ref reader) },
                "type" when isShipped => line with { Type = ReadText(ref reader, name) },
                "key" when isShipped => line with { Key = ReadText(ref reader, name) },
                "value-bytes" when isShipped => line with { ValueBytes = ReadSizes(ref reader) },
                _ when Array.IndexOf(Topics, name) is >= 0 and var topic =>
                    line with { Topic = (Topic)topic, Names = ReadTexts(ref reader, name) },
                _ => throw new FormatException($"unknown field \"{name[..Math.Min(name.Length, 40)]}\": the fields are "
                    + $"{string.Join(", ", Topics)}, like, is, writes, max-bytes and tested-by"),
            };
        }

        return Topics.Count(seen.Contains) == 1 && !line.Names.IsEmpty ? line : throw new FormatException(
            $"a line must be an object with names in exactly one of these fields: {string.Join(", ", Topics)}");
    }

    private static string ReadText(ref Utf8JsonReader reader, string name) =>
        reader.TokenType == JsonTokenType.String && reader.GetString() is { Length: > 0 and <= 500 } text
            && !(name == "row" ? text.TrimEnd('\0') : text).Any(char.IsControl)
            ? text
            : throw new FormatException($"\"{name}\" must hold 1 to 500 printable characters, in quotes");

    private static ImmutableArray<string> ReadTexts(ref Utf8JsonReader reader, string name)
    {
        if (reader.TokenType != JsonTokenType.StartArray)
            return [ReadText(ref reader, name)];
        var texts = new List<string>();
        while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
            texts.Add(ReadText(ref reader, name));
        return [.. texts];
    }

    private static int ReadSize(ref Utf8JsonReader reader) =>
        reader.TokenType == JsonTokenType.Number && reader.TryGetInt32(out var size)
            && size is >= 0 and <= InventoryLine.MaxMetadataBytes
            ? size
            : throw new FormatException(
                $"\"max-bytes\" must be plain digits, up to {InventoryLine.MaxMetadataBytes}: more is not metadata");

    private static ImmutableArray<int> ReadSizes(ref Utf8JsonReader reader)
    {
        var sizes = new List<int>();
        while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
            sizes.Add(ReadSize(ref reader));
        return [.. sizes];
    }
}
