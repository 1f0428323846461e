using System.Collections.Immutable;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Elastickv.Jepsen.Workloads.Canaries;

namespace Elastickv.Jepsen.Workloads.S3;

/// <summary>
/// The body of a large object: a canary, filler, and a second canary. The history holds the canaries alone. The filler
/// follows from the first canary and from its own offset, so a chunk that is stale or misplaced shows.
/// </summary>
/// <param name="firstPartSize">The bytes before the second canary.</param>
internal sealed class LargeBody(int firstPartSize)
{
    /// <summary>The first canary with its filler, and the second canary.</summary>
    public ImmutableArray<string> Expand(string canaries)
    {
        var first = canaries[..CanaryCodec.TextLength];
        var mark = Digest(first)[..24];
        var part = new StringBuilder(first, firstPartSize + 64);
        while (part.Length < firstPartSize)
            part.Append(CultureInfo.InvariantCulture, $" {mark}{part.Length:x7}");
        return [part.ToString(0, firstPartSize), canaries[CanaryCodec.TextLength..]];
    }

    /// <summary>The canaries of an intact body; of any other a short description, which no write has.</summary>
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
