using System.Globalization;
using System.Security.Cryptography;
using Amazon.Runtime.Internal.Auth;

namespace Elastickv.Jepsen.Workloads.Aws;

/// <summary>Signs S3 and SQS requests with fixed test credentials, whether the SDK or a table built them.</summary>
internal static class RequestSigner
{
    private const string AccessKey = "none", SecretKey = "none", Region = "us-east-1";

    private const string Date = "x-amz-date", PayloadHash = "x-amz-content-sha256";

    private static readonly string[] Unsigned = ["user-agent", "x-amzn-trace-id", "expect", "transfer-encoding"];

    /// <summary>
    /// A request option that lists extra headers to exclude from the signature, to imitate other SDKs.
    /// </summary>
    public static HttpRequestOptionsKey<string[]> AlsoUnsigned { get; } = new(nameof(AlsoUnsigned));

    public static async Task SignAsync(HttpRequestMessage request, DateTime now, CancellationToken stop)
    {
        if (FindService(request) is not { } service)
            return;

        var headers = request.Headers;
        headers.Remove("Authorization");
        headers.Remove(Date);
        headers.Add(Date, now.ToString("yyyyMMdd'T'HHmmss'Z'", CultureInfo.InvariantCulture));
        if (service == "s3" && !headers.Contains(PayloadHash))
            headers.Add(PayloadHash, AWS4Signer.UnsignedPayload);
        var hash = headers.NonValidated.TryGetValues(PayloadHash, out var given)
            ? given.ToString()
            : Convert.ToHexStringLower(
                SHA256.HashData(request.Content is { } body ? await body.ReadAsByteArrayAsync(stop) : []));

        var (signed, uri) = (ListHeaders(request), request.RequestUri!);
        var names = string.Join(';', signed.Keys);
        var lines = string.Concat(signed.Select(header => $"{header.Key}:{header.Value}\n"));
        var canonical = $"{request.Method}\n{uri.AbsolutePath}\n{FormatQuery(uri.Query)}\n{lines}\n{names}\n{hash}";
        var result = AWS4Signer.ComputeSignature(AccessKey, SecretKey, Region, now, service, names, canonical);
        headers.TryAddWithoutValidation("Authorization", result.ForAuthorizationHeader);
    }

    /// <summary>
    /// Returns the SigV4 service name of a request, or null for DynamoDB, which elastickv does not authenticate.
    /// </summary>
    private static string? FindService(HttpRequestMessage request)
    {
        if (request.Headers.NonValidated.TryGetValues("X-Amz-Target", out var target))
            return target.ToString().StartsWith("AmazonSQS", StringComparison.Ordinal) ? "sqs" : null;

        // The query protocol of SQS. S3 has no such request.
        return request.Method == HttpMethod.Post && request.RequestUri!.AbsolutePath == "/" ? "sqs" : "s3";
    }

    private static SortedDictionary<string, string> ListHeaders(HttpRequestMessage request)
    {
        var signed = new SortedDictionary<string, string>(StringComparer.Ordinal)
        {
            ["host"] = request.RequestUri!.Authority,
        };

        // Asking for the length adds its header.
        var hasBody = request.Content?.Headers.ContentLength > 0;
        var ofBody = request.Content?.Headers.NonValidated ?? default;
        foreach (var (key, values) in request.Headers.NonValidated.Concat(ofBody))
        {
            var name = key.ToLowerInvariant();
            if (!Unsigned.Contains(name) && (hasBody || name != "content-length"))
                signed[name] = string.Join(' ', values.ToString().Split(' ', StringSplitOptions.RemoveEmptyEntries));
        }

        foreach (var name in request.Options.TryGetValue(AlsoUnsigned, out var names) ? names : [])
            signed.Remove(name.ToLowerInvariant());
        return signed;
    }

    private static string FormatQuery(string query) => string.Join('&', query.TrimStart('?')
        .Split('&', StringSplitOptions.RemoveEmptyEntries)
        .Select(pair => pair.Split('=', 2).Select(part => Uri.EscapeDataString(Uri.UnescapeDataString(part))).ToList())
        .OrderBy(pair => pair[0], StringComparer.Ordinal)
        .Select(pair => $"{pair[0]}={pair.ElementAtOrDefault(1)}"));
}
