using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using Elastickv.Jepsen.Workloads.Aws;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>
/// A raw HTTP request to DynamoDB, SQS or S3, used because an SDK would refuse to send invalid requests.
/// </summary>
internal sealed record HttpCall(string Method, string Path, List<(string Name, string Value)> Headers, string Body)
{
    public const string JsonType = "application/x-amz-json-1.0";

    private static readonly Dictionary<string, (string Method, string? Query)> S3Calls = new(StringComparer.Ordinal)
    {
        ["ListBuckets"] = ("GET", null),
        ["CreateBucket"] = ("PUT", null),
        ["HeadBucket"] = ("HEAD", null),
        ["DeleteBucket"] = ("DELETE", null),
        ["GetBucketAcl"] = ("GET", "acl"),
        ["PutBucketAcl"] = ("PUT", "acl"),
        ["ListObjects"] = ("GET", null),
        ["ListObjectsV2"] = ("GET", "list-type=2"),
        ["PutObject"] = ("PUT", null),
        ["CopyObject"] = ("PUT", null),
        ["GetObject"] = ("GET", null),
        ["HeadObject"] = ("HEAD", null),
        ["DeleteObject"] = ("DELETE", null),
        ["CreateMultipartUpload"] = ("POST", "uploads"),
        ["UploadPart"] = ("PUT", null),
        ["ListParts"] = ("GET", null),
        ["CompleteMultipartUpload"] = ("POST", null),
        ["AbortMultipartUpload"] = ("DELETE", null),
    };

    /// <summary>Maps each S3 parameter to its HTTP header or, if prefixed with <c>?</c>, its query parameter.</summary>
    private static readonly Dictionary<string, string> S3Parameters = new(StringComparer.Ordinal)
    {
        ["ACL"] = "x-amz-acl",
        ["CacheControl"] = "Cache-Control",
        ["ContentDisposition"] = "Content-Disposition",
        ["ContentEncoding"] = "Content-Encoding",
        ["ContentType"] = "Content-Type",
        ["CopySource"] = "x-amz-copy-source",
        ["IfMatch"] = "If-Match",
        ["IfNoneMatch"] = "If-None-Match",
        ["Range"] = "Range",
        ["ContinuationToken"] = "?continuation-token",
        ["Delimiter"] = "?delimiter",
        ["MaxKeys"] = "?max-keys",
        ["MaxParts"] = "?max-parts",
        ["PartNumber"] = "?partNumber",
        ["PartNumberMarker"] = "?part-number-marker",
        ["Prefix"] = "?prefix",
        ["StartAfter"] = "?start-after",
        ["UploadId"] = "?uploadId",
    };

    /// <summary>A body that is not text. It is sent in place of <see cref="Body"/>.</summary>
    public byte[]? Bytes { get; init; }

    /// <summary>The headers to exclude from the request's SigV4 signature.</summary>
    public string[] Unsigned { get; init; } = [];

    /// <exception cref="FormatException">The request cannot be expressed.</exception>
    public static HttpCall Create(string protocol, Request request)
    {
        var json = ReplyJson.Parse(request.Arguments) as JsonObject ?? throw new FormatException(
            $"the arguments of {request.Operation} are not a JSON object: correct them, or send them in an HTTP row");
        if (!request.IsRawHttp && protocol != RequestTable.S3)
            return CreateJson(protocol, request);
        var call = request.IsRawHttp
            ? new(
                $"{json[nameof(Method)] ?? "GET"}",
                $"{json[nameof(Path)]}",
                [.. List(json[nameof(Headers)], "")],
                $"{json[nameof(Body)]}")
            {
                Unsigned = [.. (json[nameof(Unsigned)] as JsonArray ?? []).Select(name => $"{name}")],
            }
            : CreateS3(request.Operation, json);
        return call is { Method: not "", Path: ['/', ..] } && call.Method.All(char.IsAsciiLetter)
            && call.Path.All(letter => letter is > ' ' and <= '~')
            && call.Headers.TrueForAll(header => header.Value.All(letter => letter is >= ' ' and <= '~'))
                ? call
                : throw new FormatException("the row is not valid HTTP: begin Path with /, and use printable ASCII");
    }

    /// <summary>A request to DynamoDB or SQS, whose arguments are the body.</summary>
    public static HttpCall CreateJson(string protocol, Request request, string type = JsonType)
    {
        var target = $"{(protocol == RequestTable.Sqs ? "AmazonSQS" : "DynamoDB_20120810")}.{request.Operation}";
        return new("POST", "/", [("X-Amz-Target", target), ("Content-Type", type)], request.Arguments);
    }

    /// <summary>Sends the request once and reads the whole response. The caller must set a timeout.</summary>
    public async Task<HttpAnswer> SendAsync(IPEndPoint server, CancellationToken stop)
    {
        using var message = CreateMessage(server);
        var response = await DirectHttp.Client.SendAsync(message, stop);
        return new(response, await response.Content.ReadAsByteArrayAsync(stop));
    }

    /// <summary>
    /// Sends the request over a raw socket, shuts down the sending side, and returns the status or an error.
    /// </summary>
    public async Task<JsonObject> HalfCloseAsync(IPEndPoint server, CancellationToken stop)
    {
        var text = $"{Method} {Path} HTTP/1.1\r\nHost: {server}\r\n"
            + string.Concat(Headers.Select(header => $"{header.Name}: {header.Value}\r\n"))
            + $"Content-Length: {Encoding.UTF8.GetByteCount(Body)}\r\n\r\n{Body}";
        using var client = new TcpClient(server.AddressFamily);
        string? line;
        try
        {
            await client.ConnectAsync(server, stop);
            using var reader = new StreamReader(client.GetStream());
            await reader.BaseStream.WriteAsync(Encoding.UTF8.GetBytes(text), stop);
            client.Client.Shutdown(SocketShutdown.Send);
            line = await reader.ReadLineAsync(stop);
        }
        catch (IOException)
        {
            line = null;
        }

        return line?.Split(' ') is [_, ['2', _, _] code, ..]
            && int.TryParse(code, CultureInfo.InvariantCulture, out var status)
            ? new JsonObject { [ReplyJson.Status] = status }
            : new JsonObject { [ReplyJson.Error] = line ?? "the connection was closed" };
    }

    public HttpRequestMessage CreateMessage(IPEndPoint server)
    {
        var verbatim = new UriCreationOptions { DangerousDisablePathAndQueryCanonicalization = true };
        var message = new HttpRequestMessage(new HttpMethod(Method), new Uri($"http://{server}{Path}", verbatim));
        message.Options.Set(RequestSigner.AlsoUnsigned, Unsigned);

        // HttpClient resends a request without content if its connection breaks, so even a deletion has some.
        if (Body.Length > 0 || Method is "PUT" or "POST" or "DELETE")
            message.Content = new ByteArrayContent(Bytes ?? Encoding.UTF8.GetBytes(Body));
        foreach (var (name, value) in Headers)
        {
            if (!message.Headers.TryAddWithoutValidation(name, value))
                message.Content?.Headers.TryAddWithoutValidation(name, value);
        }

        return message;
    }

    private static IEnumerable<(string Name, string Value)> List(JsonNode? members, string prefix) =>
        (members as JsonObject ?? []).Select(member => (prefix + member.Key, $"{member.Value}"));

    /// <exception cref="FormatException">The operation or a parameter is unknown.</exception>
    public static HttpCall CreateS3(string operation, JsonObject json)
    {
        if (!S3Calls.TryGetValue(operation, out var form))
            throw new FormatException($"the S3 operation {operation} is unknown: send it in an HTTP row");
        List<string> query = form.Query is null ? [] : [form.Query];
        var headers = List(json["Metadata"], "x-amz-meta-").ToList();
        foreach (var (name, value) in List(json, ""))
        {
            if (name is "Bucket" or "Key" or "Body" or "Metadata" or "MultipartUpload")
                continue;
            if (!S3Parameters.TryGetValue(name, out var place))
                throw new FormatException($"the S3 parameter {name} is unknown: send it in an HTTP row");
            if (place[0] == '?')
                query.Add($"{place[1..]}={Uri.EscapeDataString(value)}");
            else
                headers.Add((place, value));
        }

        var path = json["Key"] is { } key ? $"/{json["Bucket"]}/{key}" : $"/{json["Bucket"]}";
        path = string.Join('/', path.Split('/').Select(segment => Uri.EscapeDataString(segment)));
        var body = (json["MultipartUpload"] as JsonObject)?["Parts"] is JsonArray parts
            ? new XElement("CompleteMultipartUpload", parts.OfType<JsonObject>().Select(FormatPart)).ToString()
            : $"{json[nameof(Body)]}";
        return new(form.Method, query.Count == 0 ? path : $"{path}?{string.Join('&', query)}", headers, body);
    }

    private static XElement FormatPart(JsonObject part) =>
        new("Part", new XElement("PartNumber", $"{part["PartNumber"]}"), new XElement("ETag", $"{part["ETag"]}"));
}
