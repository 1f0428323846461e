using System.Text.Encodings.Web;
using System.Text.Json;

namespace Elastickv.Jepsen.Checker.Formats.Json;

/// <summary>Shared options and helpers for reading and writing a run's JSON files.</summary>
internal static class JsonText
{
    /// <summary>How deep values may be nested; also the default limit of the platform's reader.</summary>
    public const int MaxDepth = 64;

    public static readonly string TooDeep = $"values are nested more than {MaxDepth} deep";

    /// <summary>Reader options without a depth limit, for callers that skip values or enforce their own.</summary>
    public static readonly JsonReaderOptions AnyDepth = new() { MaxDepth = int.MaxValue };

    /// <summary>Unindented writer options with minimal escaping, for readability.</summary>
    public static readonly JsonWriterOptions Compact = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public static readonly JsonWriterOptions Indented = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping, Indented = true };

    /// <summary>Checks whether the text is a valid but truncated JSON object.</summary>
    public static bool IsTruncated(ReadOnlySpan<byte> text)
    {
        if (!text.StartsWith("{"u8))
            return false;
        var reader = new Utf8JsonReader(text, isFinalBlock: false, state: default);
        try
        {
            while (reader.Read())
            {
                if (reader.TokenType == JsonTokenType.EndObject && reader.CurrentDepth == 0)
                    return false;
            }

            return true;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    /// <summary>Whether a text is valid JSON up to a point where it exceeds <see cref="MaxDepth"/>.</summary>
    public static bool IsTooDeep(ReadOnlySpan<byte> text)
    {
        var reader = new Utf8JsonReader(text, isFinalBlock: false, new JsonReaderState(AnyDepth));
        try
        {
            while (reader.Read())
            {
                if (reader is { CurrentDepth: >= MaxDepth, TokenType: JsonTokenType.StartArray or JsonTokenType.StartObject })
                    return true;
            }

            return false;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    public static bool IsWhiteSpaceOrEmpty(this ReadOnlySpan<byte> text) => text.IndexOfAnyExcept(" \t\r"u8) < 0;

    /// <summary>Advances to the next property name of a top-level object. Returns false at its end.</summary>
    public static bool NextProperty(ref Utf8JsonReader reader)
    {
        if (reader.TokenType == JsonTokenType.None)
        {
            reader.Read();
            if (reader.TokenType != JsonTokenType.StartObject)
                throw new FormatException("the line is not a JSON object");
        }

        reader.Read();
        return reader.TokenType switch
        {
            JsonTokenType.PropertyName => true,
            JsonTokenType.EndObject => EndsHere(ref reader),
            _ => throw new FormatException("the line is not a JSON object"),
        };
    }

    public static string ReadText(ref Utf8JsonReader reader, string name)
    {
        if (reader.TokenType != JsonTokenType.String)
            throw new FormatException($"\"{name}\" is not a string");
        return reader.GetString()!;
    }

    public static string? ReadOptionalText(ref Utf8JsonReader reader, string name) =>
        reader.TokenType == JsonTokenType.Null ? null : ReadText(ref reader, name);

    public static long ReadInteger(ref Utf8JsonReader reader, string name)
    {
        if (reader.TokenType != JsonTokenType.Number || !reader.TryGetInt64(out var number))
            throw new FormatException($"\"{name}\" is not a 64-bit integer");
        return number;
    }

    public static bool ReadBoolean(ref Utf8JsonReader reader, string name) => reader.TokenType switch
    {
        JsonTokenType.True => true,
        JsonTokenType.False => false,
        _ => throw new FormatException($"\"{name}\" is neither true nor false"),
    };

    private static bool EndsHere(ref Utf8JsonReader reader)
    {
        // Anything after the object, but white space, makes this read throw.
        return reader.Read();
    }
}
