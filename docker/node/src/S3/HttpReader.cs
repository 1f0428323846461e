using System.Security.Cryptography;
using Elastickv.Node.S3.Values;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Primitives;

namespace Elastickv.Node.S3;

/// <summary>Parses path-style (<c>/bucket/key</c>) HTTP requests into S3 operations.</summary>
internal static class HttpReader
{
    private const string Digest = "x-amz-content-sha256", Checksums = "x-amz-checksum-";
    private const string CopySource = "x-amz-copy-source", IfNoneMatch = "if-none-match";
    private const int DigestLength = 2 * SHA256.HashSizeInBytes;

    /// <summary>Headers accepted on any request. Signatures are not verified.</summary>
    private static readonly string[] AcceptedHeaders =
        ["x-amz-date", Digest, "x-amz-api-version", "x-amz-security-token", "x-amz-user-agent", "x-amz-sdk-checksum-algorithm", "content-length", "content-type", "content-md5"];

    /// <summary>Prefixes of headers that may affect an operation, and so are rejected unless known.</summary>
    private static readonly string[] SignificantPrefixes = ["x-amz-", "content-", "if-"];

    /// <summary>Returns the request's S3 operation name and encoded parameters.</summary>
    /// <exception cref="S3Exception">The operation or a header is unsupported.</exception>
    public static (string Operation, byte[] Parameters) Read(HttpContext context, S3Dialect dialect)
    {
        HttpRequest request = context.Request;
        if (request.Headers.ContentEncoding.ToString().Contains("aws-chunked", StringComparison.OrdinalIgnoreCase))
            throw S3Exception.NotImplemented("bodies in signed chunks (aws-chunked)");

        string[] names = ReadPath(context);
        bool isObject = names is [_, var key] && (key.Length > 0 || dialect.AllowsEmptyKey);
        int level = isObject ? 2 : names[0].Length > 0 ? 1 : 0;

        // Where "/bucket/" is an object, a listing that is sent there reads that object.
        IQueryCollection query = isObject && names[1].Length == 0 && request.Query.ContainsKey("list-type")
            ? QueryCollection.Empty
            : request.Query;
        string operation = Route.Find(request.Method, level, query)
            ?? throw S3Exception.NotImplemented($"{request.Method} with the query \"{request.QueryString}\"");
        RequireKnownHeaders(request, operation == "PutObject" ? [CopySource, IfNoneMatch] : []);
        if (request.Headers.ContainsKey(CopySource))
            operation = "CopyObject";
        return (operation, S3Request.Encode(
        [
            .. query,
            .. names.Where(name => name.Length > 0).Zip(["bucket", "key"], (value, name) => KeyValuePair.Create(name, new StringValues(value))),
            new("range", request.Headers.Range),
            new("content-type", request.ContentType),
            new("copy-source", request.Headers[CopySource]),
            new(IfNoneMatch, request.Headers.IfNoneMatch),
            new(S3Dialect.Parameter, dialect.Name),
        ]));
    }

    /// <summary>Splits the request path into the bucket and optional object key.</summary>
    public static string[] ReadPath(HttpContext context)
    {
        // Use the raw target, since Request.Path has its dot segments removed.
        string path = context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget.Split('?')[0];
        return [.. path.TrimStart('/').Split('/', 2).Select(Uri.UnescapeDataString)];
    }

    /// <exception cref="S3Exception">The body does not match its SHA-256 header.</exception>
    public static void Verify(HttpRequest request, byte[] body)
    {
        string digest = request.Headers[Digest].ToString();
        if (digest.Length == DigestLength && !digest.Equals(Convert.ToHexString(SHA256.HashData(body)), StringComparison.OrdinalIgnoreCase))
            throw S3Exception.BadDigest();
    }

    private static void RequireKnownHeaders(HttpRequest request, string[] understood)
    {
        string? unknown = request.Headers.Keys
            .Except([.. AcceptedHeaders, .. understood], StringComparer.OrdinalIgnoreCase)
            .FirstOrDefault(header => StartsWithAny(header, SignificantPrefixes) && !StartsWithAny(header, Checksums));
        if (unknown is not null)
            throw S3Exception.NotImplemented($"the header {unknown}");
    }

    private static bool StartsWithAny(string header, params ReadOnlySpan<string> beginnings)
    {
        foreach (string beginning in beginnings)
        {
            if (header.StartsWith(beginning, StringComparison.OrdinalIgnoreCase))
                return true;
        }

        return false;
    }
}
