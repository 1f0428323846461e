using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>Writes an <see cref="Operation"/> as JSON, and converts operation values to and from JSON.</summary>
internal static class OperationJson
{
    /// <summary>The bound, 2^53, below which a double represents every integer exactly.</summary>
    private const double MaxExact = 1L << 53;
    private static readonly OperationValue True = OperationValue.Of(new Word("true"));
    private static readonly OperationValue False = OperationValue.Of(new Word("false"));

    public static void Write(Utf8JsonWriter json, Operation operation)
    {
        json.WriteStartObject();
        json.WriteNumber("index"u8, operation.Index);
        json.WriteNumber("time"u8, operation.Time);
        json.WriteNumber("process"u8, operation.Process);
        json.WriteString("type"u8, OperationTypeName.Of(operation.Type));
        json.WriteString("f"u8, operation.Function);
        if (operation.Key is not null)
        {
            json.WritePropertyName("key"u8);
            WriteValue(json, KeyText.Parse(operation.Key));
        }

        json.WritePropertyName("value"u8);
        WriteValue(json, operation.Value);
        if (operation.Error is not null)
            json.WriteString("error"u8, operation.Error);
        if (operation.RecordedFailure is { } failure)
            json.WriteString("failure"u8, Failures.Format(failure));
        if (operation.Node is not null)
            json.WriteString("node"u8, operation.Node);
        json.WriteEndObject();
    }

    public static void WriteValue(Utf8JsonWriter json, OperationValue value)
    {
        if (value.IsWord)
        {
            WriteWord(json, value.ToString());
        }
        else if (value.Text is { } text)
        {
            json.WriteStringValue(text);
        }
        else if (value.Integer is { } number)
        {
            json.WriteNumberValue(number);
        }
        else if (value.Count >= 0)
        {
            json.WriteStartArray();
            for (var i = 0; i < value.Count; i++)
                WriteValue(json, value[i]);
            json.WriteEndArray();
        }
        else
        {
            json.WriteNullValue();
        }
    }

    /// <summary>
    /// Reads any JSON value. Booleans and numbers other than 64-bit integers become literal tokens, and objects become
    /// lists of pairs.
    /// </summary>
    public static OperationValue ReadValue(ref Utf8JsonReader reader) => reader.TokenType switch
    {
        JsonTokenType.String => OperationValue.Of(reader.GetString()!),
        JsonTokenType.Number => ReadNumber(ref reader),
        JsonTokenType.True => True,
        JsonTokenType.False => False,
        JsonTokenType.StartArray or JsonTokenType.StartObject when reader.CurrentDepth > JsonText.MaxDepth =>
            throw new FormatException(JsonText.TooDeep),
        JsonTokenType.StartArray => ReadItems(ref reader),
        JsonTokenType.StartObject => ReadPairs(ref reader).AsUnordered(),
        _ => OperationValue.Nil,
    };

    /// <summary>Reads a number, treating integral values such as 1.0 as integers.</summary>
    private static OperationValue ReadNumber(ref Utf8JsonReader reader)
    {
        if (reader.TryGetInt64(out var number))
            return OperationValue.Of(number);
        var text = Encoding.UTF8.GetString(reader.ValueSpan);
        var isWhole = text.AsSpan().IndexOfAny('.', 'e', 'E') < 0;
        if (isWhole || !double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var real) || !double.IsFinite(real))
            return OperationValue.Of(new Word(text));
        return double.IsInteger(real) && Math.Abs(real) < MaxExact ? OperationValue.Of((long)real) : OperationValue.Of(new Word(real.ToString("R", CultureInfo.InvariantCulture)));
    }

    private static void WriteWord(Utf8JsonWriter json, string text)
    {
        if (new Word(text).IsJson)
            json.WriteRawValue(text);
        else
            json.WriteStringValue(text);
    }

    private static OperationValue ReadItems(ref Utf8JsonReader reader)
    {
        var items = new List<OperationValue>();
        while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
            items.Add(ReadValue(ref reader));
        return OperationValue.Of(CollectionsMarshal.AsSpan(items));
    }

    private static OperationValue ReadPairs(ref Utf8JsonReader reader)
    {
        var pairs = new List<OperationValue>();
        while (reader.Read() && reader.TokenType != JsonTokenType.EndObject)
        {
            var name = OperationValue.Of(reader.GetString()!);
            reader.Read();
            pairs.Add(OperationValue.Of(name, ReadValue(ref reader)));
        }

        return OperationValue.Of(CollectionsMarshal.AsSpan(pairs));
    }
}
