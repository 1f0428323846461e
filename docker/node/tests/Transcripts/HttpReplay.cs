using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Elastickv.Node.Tests.Transcripts;

/// <summary>
/// Sends the lines of a DynamoDB, S3 or SQS transcript in order. It compares the status, all headers but the length,
/// and the body as an SDK reads it: JSON members in any order, XML without its empty elements.
/// </summary>
internal sealed class HttpReplay(UpstreamCluster cluster) : IDisposable
{
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });
    private readonly Dictionary<string, string> _captured = new(StringComparer.Ordinal);

    public async Task<List<Difference>> RunAsync(string protocol, IEnumerable<TranscriptLine> lines)
    {
        var differences = new List<Difference>();
        foreach (TranscriptLine line in lines)
        {
            await line.WaitAsync();
            using HttpRequestMessage request = CreateRequest(protocol, line);
            using HttpResponseMessage response = await _http.SendAsync(request);
            byte[] body = await response.Content.ReadAsByteArrayAsync();
            Capture(line, Encoding.UTF8.GetString(body));

            Dictionary<string, string> recorded = Recorded(line), actual = Actual(line, response, body);
            string[] parts = [.. recorded.Keys.Union(actual.Keys, StringComparer.Ordinal)
                .Where(
                    part => !Varies(line, part) && recorded.GetValueOrDefault(part) != actual.GetValueOrDefault(part))];
            if (parts.Length > 0)
                differences.Add(new Difference(
                    line.Number, $"{request.Method} {request.RequestUri}", Show(recorded, parts), Show(actual, parts)));
        }

        return differences;
    }

    public void Dispose() => _http.Dispose();

    private HttpRequestMessage CreateRequest(string protocol, TranscriptLine line)
    {
        JsonNode recorded = line.Json["request"]!;
        var address = new Uri($"http://{cluster.EndPoint(protocol, line.Via)}{Fill((string)recorded["path"]!)}");
        byte[] body = recorded["body_made"] is { } made
            ? MakeBody((int)made["size"]!, (int)made["seed"]!)
            : Encoding.UTF8.GetBytes(Fill((string?)recorded["body"] ?? ""));
        var request = new HttpRequestMessage(
            new HttpMethod((string)recorded["method"]!), address)
        { Content = new ByteArrayContent(body) };
        foreach ((string name, JsonNode? value) in recorded["headers"]!.AsObject())
        {
            if (!request.Headers.TryAddWithoutValidation(name, (string?)value))
                request.Content.Headers.TryAddWithoutValidation(name, (string?)value);
        }

        return request;
    }

    private string Fill(string text) =>
        _captured.Aggregate(
            text, (filled, one) => filled.Replace($"${{{one.Key}}}", one.Value, StringComparison.Ordinal));

    private void Capture(TranscriptLine line, string body)
    {
        foreach ((string name, JsonNode? place) in line.Json["capture"]?.AsObject() ?? [])
        {
            _captured[name] = body.StartsWith('<')
                ? Regex.Match(body, (string)place!, RegexOptions.None, TimeSpan.FromSeconds(10)).Groups[1].Value
                : Parts(body).FirstOrDefault(part => part.Key == $"body.{place}").Value ?? "";
        }
    }

    private static byte[] MakeBody(int size, int seed)
    {
        var body = new byte[size + SHA256.HashSizeInBytes];
        for (int block = 0; block * SHA256.HashSizeInBytes < size; block++)
            SHA256.HashData(Encoding.ASCII.GetBytes($"{seed}:{block}"), body.AsSpan(block * SHA256.HashSizeInBytes));

        return body[..size];
    }

    private static Dictionary<string, string> Recorded(TranscriptLine line)
    {
        JsonNode reply = line.Json["reply"]!;
        return new Dictionary<string, string>(
            [
                new("status", $"{reply["status"]}"),
                .. reply["headers"]!.AsObject()
                    .Select(header => KeyValuePair.Create($"headers.{header.Key}", (string)header.Value!)),
                .. reply["body_digest"] is { } digest
                    ? [new("digest", (string)digest["sha256"]!)]
                    : Parts((string)reply["body"]!),
            ],
            StringComparer.Ordinal);
    }

    private static Dictionary<string, string> Actual(TranscriptLine line, HttpResponseMessage response, byte[] body)
    {
        var parts = new Dictionary<string, string>(
            line.Json["reply"]!["body_digest"] is null
                ? Parts(Encoding.UTF8.GetString(body))
                : [new("digest", Convert.ToHexStringLower(SHA256.HashData(body)))],
            StringComparer.Ordinal);
        parts["status"] = $"{(int)response.StatusCode}";
        foreach (var (name, value) in response.Headers.NonValidated.Concat(response.Content.Headers.NonValidated))
            parts[$"headers.{name.ToLowerInvariant()}"] = value.ToString();

        return parts;
    }

    /// <summary>A recording names a JSON member by its path, and an XML element by its name alone.</summary>
    private static bool Varies(TranscriptLine line, string part) =>
        part is "headers.content-length" or "headers.date"
        || line.Varies.Contains(part)
        || line.Varies.Contains($"body.{part[(part.LastIndexOf('/') + 1)..]}");

    /// <summary>The leaves of a body, by their paths.</summary>
    private static IEnumerable<KeyValuePair<string, string>> Parts(string body) => body switch
    {
        ['{', ..] => Leaves("body", JsonNode.Parse(body)),
        ['<', ..] =>
            XElement.Parse(body).DescendantsAndSelf().Where(element => !element.HasElements && element.Value.Length > 0)
            .Select(element => KeyValuePair.Create($"{Path(element.Parent)}/{element.Name.LocalName}", element.Value)),
        _ => [new("body", body)],
    };

    private static string Path(XElement? element) => element switch
    {
        null => "",
        { Parent: null } => element.Name.ToString(),
        _ => $"{Path(element.Parent)}/{element.Name.LocalName}[{element.ElementsBeforeSelf(element.Name).Count()}]",
    };

    private static IEnumerable<KeyValuePair<string, string>> Leaves(string path, JsonNode? node) => node switch
    {
        JsonObject { Count: > 0 } members => members.SelectMany(member => Leaves($"{path}.{member.Key}", member.Value)),
        JsonArray { Count: > 0 } items => items.SelectMany((item, index) => Leaves($"{path}.{index}", item)),
        _ => [new(path, $"{node}")],
    };

    private static string Show(Dictionary<string, string> reply, string[] parts) =>
        string.Join(", ", parts.Select(part => $"{part}={reply.GetValueOrDefault(part, "(none)")}"));
}
