using System.Text;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Histories.Edn;

/// <summary>Parses one EDN map per line into an operation, skipping nemesis events.</summary>
/// <param name="names">Resolves non-standard field names, which are otherwise skipped.</param>
internal sealed class EdnLineParser(HistoryFields? names = null) : ILineParser<Operation>
{
    private readonly EdnWords _words = new();

    public Operation? Parse(ReadOnlySpan<byte> line)
    {
        _words.Items.Clear();
        var text = new EdnText(line, _words);
        if (text.SkipBlank() == 0)
            return null;
        SkipTag(ref text);
        if (text.SkipBlank() != '{')
            throw Unexpected(text.SkipBlank());
        text.Take();
        var fields = default(OperationFields);
        FormatException? badValue = null;
        for (var next = text.SkipBlank(); next != '}'; next = text.SkipBlank())
        {
            if (next == 0)
                throw new FormatException("the text ends before a }");
            ReadField(ref text, ref fields, ref badValue);
        }

        if (badValue is not null && fields.IsValueJudged)
            throw badValue;
        names?.Account(fields);
        return fields.ToOperation("an operation has no :*");
    }

    private static FormatException Unexpected(byte next) =>
        new(next is (byte)')' or (byte)']' or (byte)'}' ? $"an unexpected {(char)next}" : "something that is not an operation");

    /// <summary>
    /// Skips a tag such as <c>#jepsen.history.Op</c>, or a namespace such as <c>#:jepsen</c>, before a map.
    /// </summary>
    private static void SkipTag(ref EdnText text)
    {
        if (text.SkipBlank() == '#')
            text.ReadWord();
    }

    private void ReadField(ref EdnText text, ref OperationFields fields, ref FormatException? badValue)
    {
        var name = NameOf(ref text);
        if (text.SkipBlank() == '}')
            throw new FormatException("a map has a key without a value");
        var field = HistoryFields.Exact(name);
        if (field == OperationField.None && !name.IsEmpty && names is not null)
            field = names.Resolve(_words.Names.Get(name), ref fields);
        fields.Seen |= field;
        switch (field)
        {
            case OperationField.Type:
                fields.Type = TypeOf(text.SkipBlank() == ':' ? text.ReadWord() : Encoding.UTF8.GetBytes($":{text.Read().Text}"))
                    ?? throw new FormatException("an operation has no :type that is :invoke, :ok, :fail or :info");
                break;
            case OperationField.Process:
                fields.SetProcess(text.Read());
                break;
            case OperationField.Function:
                fields.Function = text.Read().Text;
                break;
            case OperationField.Key:
                fields.Key = KeyText.Of(text.Read());
                break;
            case OperationField.Value:
                fields.Value = text.ReadOrSkip(ref badValue);
                break;
            case OperationField.Time:
                fields.Time = ReadUnjudged(ref text).Integer;
                break;
            case OperationField.Index:
                fields.Index = ReadUnjudged(ref text).Integer;
                break;
            case OperationField.Node:
                fields.Node = ReadUnjudged(ref text) is { IsNil: false } node ? node.Text ?? node.ToString() : null;
                break;
            case OperationField.Error:
                fields.Error = ReadError(ref text);
                break;
            default:
                SkipValue(ref text);
                break;
        }
    }

    private static OperationValue ReadUnjudged(ref EdnText text)
    {
        FormatException? ignored = null;
        return text.ReadOrSkip(ref ignored);
    }

    /// <summary>Reads an error for display. Non-string values are kept as printed.</summary>
    private string? ReadError(ref EdnText text)
    {
        if (text.SkipBlank() == '"')
            return ReadUnjudged(ref text).Text;
        var form = SkipValue(ref text);
        return form.SequenceEqual("nil"u8) ? null : _words.Names.Get(form);
    }

    /// <summary>
    /// Skips a value and returns its first form. Words after a keyword are skipped too, since Clojure prints keywords
    /// that contain spaces.
    /// </summary>
    private static ReadOnlySpan<byte> SkipValue(ref EdnText text)
    {
        var form = text.Skip();
        while (form[0] == ':' && char.IsAsciiLetterOrDigit((char)text.SkipBlank()))
            text.Skip();
        return form;
    }

    /// <summary>Reads a field name without its colon and namespace. Returns an empty span for a non-keyword.</summary>
    private static ReadOnlySpan<byte> NameOf(ref EdnText text)
    {
        if (text.SkipBlank() != ':')
        {
            text.Read();
            return default;
        }

        var word = text.ReadWord();
        return word[(word.LastIndexOfAny((byte)':', (byte)'/') + 1)..];
    }

    private static OperationType? TypeOf(ReadOnlySpan<byte> word)
    {
        if (word.SequenceEqual(":invoke"u8))
            return OperationType.Invoke;
        if (word.SequenceEqual(":ok"u8))
            return OperationType.Ok;
        if (word.SequenceEqual(":fail"u8))
            return OperationType.Fail;
        return word.SequenceEqual(":info"u8) ? OperationType.Info : null;
    }
}
