using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Cli.Launch.Scenarios;

/// <summary>Formats JSON for hand editing, keeping each value on one line if it fits.</summary>
internal static class JsonLayout
{
    private const int Width = 120;
    private const string Indent = "  ";

    private static readonly JsonSerializerOptions Plain = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public static string Format(JsonNode root) => $"{Format(root, "", "")}\n";

    private static string Format(JsonNode? node, string indent, string label)
    {
        var line = indent + label + Inline(node);
        if (line.Length < Width || node is not (JsonObject or JsonArray))
            return line;
        var items = string.Join(",\n", Items(node).Select(item => Format(item.Node, indent + Indent, item.Label)));
        return node is JsonObject ? $"{indent}{label}{{\n{items}\n{indent}}}" : $"{indent}{label}[\n{items}\n{indent}]";
    }

    private static string Inline(JsonNode? node)
    {
        var items = string.Join(", ", Items(node).Select(item => item.Label + Inline(item.Node)));
        return node switch
        {
            JsonObject => $"{{{items}}}",
            JsonArray => $"[{items}]",
            _ => JsonSerializer.Serialize(node, Plain),
        };
    }

    private static IEnumerable<(string Label, JsonNode? Node)> Items(JsonNode? node) => node switch
    {
        JsonObject fields => fields.Select(item => ($"{JsonSerializer.Serialize(item.Key, Plain)}: ", item.Value)),
        JsonArray list => list.Select(item => ("", item)),
        _ => [],
    };
}
