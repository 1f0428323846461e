using System.Text;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>Reads and extends a project's file of additions to the built-in format inventory.</summary>
internal static class InventoryFile
{
    private const int MostCharacters = 1 << 20;

    /// <exception cref="MalformedInputException">It cannot be read, or has a bad line.</exception>
    public static Inventory Read(string path)
    {
        if (!File.Exists(path))
            throw new MalformedInputException(path, 0, "is not a file: create it with the content [], or name another");
        using var reader = new StreamReader(InputFile.Open(path));
        var text = new char[MostCharacters];
        return reader.ReadBlock(text) is < MostCharacters and var length
            ? Parse(new string(text, 0, length), path)
            : throw new MalformedInputException(path, 0, "is too large for a list of formats: name another file");
    }

    /// <inheritdoc cref="Read"/>
    public static Inventory Parse(string text, string path)
    {
        text = string.IsNullOrWhiteSpace(text) ? "[\n]\n" : text;
        var lines = InventoryReader.Parse(Encoding.UTF8.GetBytes(text), path);
        var seen = new Dictionary<(Topic, string), int>();
        foreach (var (line, name) in lines.SelectMany(line => line.Names, (line, name) => (line, name)))
        {
            var number = line.Place!.Value.Number;
            var mistake = seen.TryAdd((line.Topic, name), number)
                ? LineRules.FindError(line, name)
                : $"\"{name}\" is in line {seen[(line.Topic, name)]} too: remove one";
            if (mistake is not null)
                throw new MalformedInputException(path, number, mistake);
        }

        return new Inventory([.. Inventory.Shipped.Lines, .. lines], text);
    }

    /// <summary>Appends entries to a valid inventory file's text, preserving its comments and layout.</summary>
    public static string Append(string text, IEnumerable<InventoryLine> lines)
    {
        var json = Encoding.UTF8.GetBytes(text);
        var reader = new Utf8JsonReader(json, InventoryReader.Syntax);
        var last = 0;
        while (reader.Read() && reader is not { TokenType: JsonTokenType.EndArray, CurrentDepth: 0 })
            last = (int)reader.BytesConsumed;
        var end = (int)reader.TokenStartIndex;
        var between = Encoding.UTF8.GetString(json.AsSpan(last..end)).TrimEnd();
        var newline = text.Contains("\r\n", StringComparison.Ordinal) ? "\r\n" : "\n";
        return Encoding.UTF8.GetString(json.AsSpan(..last))
            + (json[last - 1] == '[' || HasComma(between) ? "" : ",") + between + newline
            + string.Concat(lines.Select(line => $"  {line},{newline}")) + Encoding.UTF8.GetString(json.AsSpan(end));
    }

    /// <summary>Checks whether the text after the last entry has a trailing comma outside comments.</summary>
    private static bool HasComma(ReadOnlySpan<char> text)
    {
        while ((text = text.TrimStart()) is ['/', var second, .. var comment])
        {
            var end = second == '*' ? "*/" : "\n";
            text = comment.IndexOf(end, StringComparison.Ordinal) is >= 0 and var at
                ? comment[(at + end.Length)..] : [];
        }

        return !text.IsEmpty;
    }
}
