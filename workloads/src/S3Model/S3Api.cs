using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;
using System.Xml;
using System.Xml.Linq;
using Amazon.Runtime;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Consistency.Services.S3;
using Elastickv.Jepsen.Workloads.Aws;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.S3;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.S3Model;

/// <summary>
/// Sends the requests of the <c>s3</c> model to one node over HTTP, and converts the responses to JSON.
/// </summary>
internal sealed class S3Api(IPEndPoint server, TimeSpan limit) : IServiceApi
{
    public const string Bucket = "jepsen-model";

    private const string NoSuchKey = "NoSuchKey", Token = "ContinuationToken";
    private const int LargeTimeoutFactor = 8;

    /// <summary>
    /// The error codes that the model checks, because they depend on the stored objects and not on cluster health.
    /// </summary>
    private static readonly string[] ModelErrorCodes =
        [NoSuchKey, "InvalidRange", "PreconditionFailed", "InvalidRequest", "BucketAlreadyOwnedByYou"];

    private static readonly Paging Pages = new("MaxKeys", Token, $"Next{Token}", "Contents");

    public Task<ServiceAnswer> AskAsync(Request request, bool isRead, CancellationToken cancellationToken) =>
        Pages.AskAsync(request, page => AskOnceAsync(page.Operation, page.ParseJson(), isRead, cancellationToken));

    private Task<ServiceAnswer> AskOnceAsync(
        string operation, JsonObject parameters, bool isRead, CancellationToken cancellationToken) =>
        AwsCall.SendAsync(
            ChunkedObject.IsUsedBy(parameters) ? limit * LargeTimeoutFactor : limit,
            async stop => ServiceAnswer.Ok(await SendAsync(operation, parameters, stop)),
            error => error is AmazonServiceException refusal
                && (ModelErrorCodes.Contains(refusal.ErrorCode, StringComparer.Ordinal)
                    || (refusal.ErrorCode is "NoSuchBucket" or "BucketNotEmpty"
                        && CollisionSubject.IsLifecycle((string?)parameters["Bucket"])))
                ? ServiceAnswer.Ok(ServiceHistory.Error(refusal.ErrorCode))
                : ServiceAnswer.Failed(S3Outcome.Of(error, isRead).Type, error),
            cancellationToken);

    private static XElement? ParseXml(byte[] body)
    {
        try
        {
            using var reader = XmlReader.Create(new MemoryStream(body));
            return XElement.Load(reader);
        }
        catch (XmlException)
        {
            return null;
        }
    }

    private static IEnumerable<XElement> Children(XElement? parent, string name) =>
        parent?.Elements().Where(child => child.Name.LocalName == name) ?? [];

    private static string? Text(XElement? parent, string name) => Children(parent, name).FirstOrDefault()?.Value;

    private static JsonObject ParseListing(XElement? listing) => listing?.Name.LocalName != "ListBucketResult"
        ? throw new IOException("the response is not a bucket listing")
        : new JsonObject
        {
            ["Contents"] = new JsonArray([.. Children(listing, "Contents").Select(entry => new JsonObject
            {
                ["Key"] = Text(entry, "Key"),
                ["Size"] = long.TryParse(Text(entry, "Size"), CultureInfo.InvariantCulture, out var size) ? size : null,
            })]),
            ["IsTruncated"] = Text(listing, "IsTruncated") == "true",
            [Pages.Next] = Text(listing, Pages.Next) is { Length: > 0 } token ? token : null,
        };

    /// <summary>
    /// Converts an error response to an exception. HEAD responses have no body, so their 404 becomes <c>NoSuchKey</c>.
    /// </summary>
    private static AmazonServiceException ParseError(string method, HttpStatusCode status, XElement? error) =>
        new(Text(error, "Message") ?? AwsCall.NoMessage)
        {
            StatusCode = status,
            ErrorCode = method == "HEAD" && status == HttpStatusCode.NotFound
                ? NoSuchKey
                : Text(error, "Code"),
        };

    private async Task<JsonObject> SendAsync(string operation, JsonObject parameters, CancellationToken stop)
    {
        var call = CreateCall(operation, parameters.DeepClone().AsObject());
        using var answer = await call.SendAsync(server, stop);
        var (response, body) = answer;
        return operation switch
        {
            _ when !response.IsSuccessStatusCode => throw ParseError(call.Method, response.StatusCode, ParseXml(body)),
            "GetObject" => S3Bodies.Describe(body),
            "HeadObject" => new JsonObject { ["Size"] = response.Content.Headers.ContentLength },
            "ListObjectsV2" => ParseListing(ParseXml(body)),
            _ => [],
        };
    }

    private static HttpCall CreateCall(string operation, JsonObject body)
    {
        body.Remove("Body", out var text);
        body.Remove("Size", out var size);
        body[S3Bucket.Member] ??= Bucket;
        if (body["CopySource"] is { } source)
            body["CopySource"] = $"/{Bucket}/{source}";
        var call = HttpCall.CreateS3(operation, body);
        return call.Method == "PUT" ? call with { Bytes = S3Bodies.Create($"{text}", 0, (int?)size ?? 0) } : call;
    }
}
