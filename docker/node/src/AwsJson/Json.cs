using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Elastickv.Node.AwsJson;

/// <summary>Parses and writes the JSON of requests, rows and responses, with minimal escaping.</summary>
internal static class Json
{
    private static readonly JsonDocumentOptions Reading = new() { MaxDepth = 256, AllowDuplicateProperties = false };
    private static readonly JsonWriterOptions Writing = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <exception cref="AwsException">The text is no JSON object.</exception>
    public static JsonObject Parse(ReadOnlySpan<byte> text)
    {
        try
        {
            return JsonNode.Parse(text, documentOptions: Reading) as JsonObject ?? throw AwsException.Unreadable("the body is no JSON object");
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            // InvalidOperationException means a name that is not valid Unicode.
            throw AwsException.Unreadable(e.Message);
        }
    }

    public static ReadOnlyMemory<byte> Bytes(JsonNode node)
    {
        var target = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(target, Writing))
            node.WriteTo(writer);
        return target.WrittenMemory;
    }
}
