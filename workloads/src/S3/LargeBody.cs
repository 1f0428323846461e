using System.Collections.Immutable;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Elastickv.Jepsen.Workloads.Canaries;

namespace Elastickv.Jepsen.Workloads.S3;

/// <summary>
/// Builds and verifies large object bodies: two canaries with filler between. The filler depends on the first canary
/// and its offset, which exposes stale or misplaced chunks.
/// </summary>
/// <param name="firstPartSize">The bytes before the second canary.</param>
internal sealed class LargeBody(int firstPartSize)
{
    /// <summary>
    /// Expands two concatenated canaries into the object's parts: the first with filler, and the second alone.
    /// </summary>
    public ImmutableArray<string> Expand(string canaries)
    {
        var first = canaries[..CanaryCodec.TextLength];
        var mark = Digest(first)[..24];
        var part = new StringBuilder(first, firstPartSize + 64);
        while (part.Length < firstPartSize)
            part.Append(CultureInfo.InvariantCulture, $" {mark}{part.Length:x7}");
        return [part.ToString(0, firstPartSize), canaries[CanaryCodec.TextLength..]];
    }

    /// <summary>
    /// Reduces an intact body to its two canaries, and a damaged one to a description that matches no write.
    /// </summary>
    public string Shorten(string body)
    {
        if (body.Length == firstPartSize + CanaryCodec.TextLength)
        {
            var canaries = body[..CanaryCodec.TextLength] + body[firstPartSize..];
            if (body.StartsWith(Expand(canaries)[0], StringComparison.Ordinal))
                return canaries;
        }

        return string.Create(CultureInfo.InvariantCulture, $"a damaged body of {body.Length} bytes with the SHA-256 {Digest(body)}");
    }

    private static string Digest(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
}
