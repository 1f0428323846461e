using System.Globalization;
using System.Text;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// Parses JSON lines into operations, interning repeated names. Events of named processes, such as Jepsen's nemesis,
/// are skipped.
/// </summary>
internal sealed class OperationParser : ILineParser<Operation>
{
    private const string Missing = "\"*\" is missing";
    private readonly Utf8Names _names = new();
    private readonly OperationScanner _scanner;
    private readonly HistoryFields? _fields;

    /// <param name="fields">Resolves non-standard field names, which are otherwise skipped.</param>
    public OperationParser(HistoryFields? fields = null) => (_scanner, _fields) = (new OperationScanner(_names), fields);

    public Operation? Parse(ReadOnlySpan<byte> line)
    {
        var fields = default(OperationFields);
        if (_scanner.TryScan(line, ref fields))
            return fields.ToOperation(Missing);
        fields = default;
        var reader = new Utf8JsonReader(line, JsonText.AnyDepth);
        while (JsonText.NextProperty(ref reader))
        {
            if (!TryReadFailure(ref reader, ref fields))
                ReadField(ref reader, ref fields);
        }

        _fields?.Account(fields);
        return fields.ToOperation(Missing);
    }

    /// <summary>
    /// Consumes a <c>failure</c> property if its value is a known failure name. Otherwise leaves it, since it may be a
    /// user's field.
    /// </summary>
    private static bool TryReadFailure(ref Utf8JsonReader reader, ref OperationFields fields)
    {
        if (!reader.ValueTextEquals("failure"u8))
            return false;
        var value = reader;
        fields.Failure =
            value.Read() && value.TokenType == JsonTokenType.String ? Failures.Parse(value.GetString()) : null;
        return fields.Failure is not null && reader.Read();
    }

    private void ReadField(ref Utf8JsonReader reader, ref OperationFields fields)
    {
        var field = HistoryFields.Exact(reader.ValueIsEscaped ? Encoding.UTF8.GetBytes(reader.GetString()!) : reader.ValueSpan);
        var isExact = field != OperationField.None;
        if (!isExact && _fields is not null)
            field = _fields.Resolve(ReadName(ref reader), ref fields);
        reader.Read();
        if (!isExact && !Fits(field, ref reader))
            field = OperationField.None;
        fields.Seen |= field;
        switch (field)
        {
            case OperationField.Index:
                fields.Index = JsonText.ReadInteger(ref reader, "index");
                break;
            case OperationField.Time:
                fields.Time = reader.TokenType != JsonTokenType.String
                    ? JsonText.ReadInteger(ref reader, "time")
                    : ReadDate(ref reader) ?? throw new FormatException("\"time\" is not an integer or an RFC 3339 date");
                break;
            case OperationField.Process:
                fields.SetProcess(OperationJson.ReadValue(ref reader));
                break;
            case OperationField.Type:
                fields.Type = OperationTypeName.Parse(reader.TokenType == JsonTokenType.String ? reader.ValueSpan : []);
                break;
            case OperationField.Function:
                fields.Function = ReadName(ref reader, "f");
                break;
            case OperationField.Key:
                fields.Key = KeyText.Of(OperationJson.ReadValue(ref reader));
                break;
            case OperationField.Value:
                fields.Value = OperationJson.ReadValue(ref reader);
                break;
            case OperationField.Error:
                fields.Error = ReadError(ref reader);
                break;
            case OperationField.Node:
                fields.Node = ReadName(ref reader, "node");
                break;
            default:
                reader.Skip();
                break;
        }
    }

    /// <summary>Reads Go's <c>time.Time</c> as nanoseconds since 1970. Its zero value is a missing time.</summary>
    private static long? ReadDate(ref Utf8JsonReader reader) => !TryGetDate(ref reader, out var date) ? null
        : date.Year switch
        {
            1 => 0,
            >= 1970 and < 2262 => (date - DateTimeOffset.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick,
            _ => null,
        };

    /// <summary>Parses an RFC 3339 date, with either a T or a space before the time.</summary>
    private static bool TryGetDate(ref Utf8JsonReader reader, out DateTimeOffset date)
    {
        const int DayLength = 10;
        if (reader.TryGetDateTimeOffset(out date))
            return true;
        return reader.GetString() is { Length: > DayLength } text && text[DayLength] == ' ' && text[4] == '-'
            && DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out date);
    }

    /// <summary>
    /// Checks whether a property has the JSON type of the optional field that its name suggests. If not, it may mean
    /// something else.
    /// </summary>
    private static bool Fits(OperationField field, ref Utf8JsonReader reader) => field switch
    {
        OperationField.Time when reader.TokenType == JsonTokenType.String => ReadDate(ref reader) is not null,
        OperationField.Index or OperationField.Time => reader.TokenType == JsonTokenType.Number && reader.TryGetInt64(out _),
        OperationField.Node => reader.TokenType == JsonTokenType.String,
        _ => true,
    };

    /// <summary>Reads an error for display. Non-string values, such as Jepsen's lists, are kept as raw JSON.</summary>
    private static string? ReadError(ref Utf8JsonReader reader)
    {
        if (reader.TokenType is JsonTokenType.String or JsonTokenType.Null)
            return reader.GetString();
        using var error = JsonDocument.ParseValue(ref reader);
        return error.RootElement.GetRawText();
    }

    private string? ReadName(ref Utf8JsonReader reader, string property)
    {
        if (reader.TokenType == JsonTokenType.Null)
            return null;
        if (reader.TokenType != JsonTokenType.String)
            throw new FormatException($"\"{property}\" is not a string");
        return ReadName(ref reader);
    }

    private string ReadName(ref Utf8JsonReader reader) =>
        reader.ValueIsEscaped ? reader.GetString()! : _names.Get(reader.ValueSpan);
}
