using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Unicode;
using System.Xml;
using System.Xml.Linq;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>Turns the replies of every protocol into JSON, so that one set of rules compares them.</summary>
internal static class ReplyJson
{
    public const string Error = "error", Status = "status", Body = "body";

    private static readonly JsonSerializerOptions Plain =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private static readonly string[] ComparedHeaders =
    [
        "accept-ranges", "allow", "cache-control", "content-disposition", "content-encoding", "content-range",
        "content-type", "etag", "x-amz-meta-", "x-amzn-errortype", "x-amzn-query-error",
    ];

    public static string Format(JsonNode? json) => json?.ToJsonString(Plain) ?? "null";

    public static string Escape(string text) => Format(text)[1..^1];

    public static JsonNode? Parse(string text)
    {
        try
        {
            return JsonNode.Parse(text, documentOptions: new() { AllowDuplicateProperties = false });
        }
        catch (JsonException)
        {
            return null;
        }
    }

    public static JsonNode? From(RespReply reply) => reply.Kind switch
    {
        RespKind.Array when reply.IsNil => new JsonObject { ["array"] = null },
        _ when reply.IsNil => null,
        RespKind.Array => new JsonArray([.. reply.Items.Select(From)]),
        RespKind.Integer => JsonValue.Create(reply.Integer),
        RespKind.Bulk => JsonValue.Create(Encoding.Latin1.GetString(reply.Bytes.Span)),
        _ => new JsonObject { [reply.IsError ? Error : Status] = Encoding.Latin1.GetString(reply.Bytes.Span) },
    };

    /// <summary>
    /// Converts an HTTP response's status, relevant headers and body to JSON. S3 object data is kept as text.
    /// </summary>
    public static JsonObject From(HttpResponseMessage response, byte[] body, bool isObject)
    {
        var json = new JsonObject { [Status] = (long)response.StatusCode };
        foreach (var (name, values) in response.Headers.NonValidated.Concat(response.Content.Headers.NonValidated))
        {
            if (ComparedHeaders.Any(start => name.StartsWith(start, StringComparison.OrdinalIgnoreCase)))
                json[name.ToLowerInvariant()] = values.ToString();
        }

        var isData = isObject && response.IsSuccessStatusCode;
        if (isData)
            json["content-length"] = response.Content.Headers.ContentLength;
        var text = (Utf8.IsValid(body) ? Encoding.UTF8 : Encoding.Latin1).GetString(body);
        var parsed = isData ? null : text switch { ['<', ..] => ParseXml(text), ['{', ..] => Parse(text), _ => null };
        json[response.IsSuccessStatusCode ? Body : Error] = parsed ?? text;
        return json;
    }

    private static JsonNode? ParseXml(string text)
    {
        try
        {
            using var reader = XmlReader.Create(new StringReader(text), new() { CheckCharacters = false });
            return FromXml(XElement.Load(reader));
        }
        catch (XmlException)
        {
            return null;
        }
    }

    private static JsonNode FromXml(XElement element)
    {
        if (!element.HasElements)
            return element.Value;
        var json = new JsonObject();
        foreach (var same in element.Elements().GroupBy(child => child.Name.LocalName))
        {
            json[same.Key] = same.ToList() is [{ HasElements: false } only]
                ? FromXml(only)
                : new JsonArray([.. same.Select(FromXml)]);
        }

        return json;
    }
}
