using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text;
using Elastickv.Jepsen.Workloads.Canaries;

namespace Elastickv.Jepsen.Workloads.S3;

/// <summary>Helpers for S3 object bodies that consist of one canary per upload part.</summary>
internal static class ObjectBody
{
    public static ImmutableArray<string> Parts(string body) => [.. body.Chunk(CanaryCodec.TextLength).Select(part => new string(part))];

    /// <summary>
    /// Computes a body's S3 ETag: its MD5 or, for a multipart upload, the MD5 of the part digests plus the part count.
    /// </summary>
    [SuppressMessage("Security", "CA5351", Justification = "S3 names contents by their MD5; nothing is protected by it.")]
    public static string Tag(string body)
    {
        var digests = Parts(body).Select(part => MD5.HashData(Encoding.ASCII.GetBytes(part))).ToArray();
        return digests is [var digest]
            ? Convert.ToHexStringLower(digest)
            : $"{Convert.ToHexStringLower(MD5.HashData([.. digests.SelectMany(one => one)]))}-{digests.Length}";
    }
}
