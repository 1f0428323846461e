using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Checker.Consistency.Services.S3;

/// <summary>
/// Generates object bodies for the <c>s3</c> model: the request's text, padded with letters derived from that text and
/// their offset, so that stale or misplaced chunks are detectable.
/// </summary>
internal static class S3Bodies
{
    /// <summary>The longest body, in bytes, that is recorded verbatim rather than as a digest.</summary>
    private const int MaxShown = 128;

    private const int Letters = 26;

    /// <summary>Generates a byte range of the body that starts with <c>text</c>.</summary>
    public static byte[] Create(string text, int offset, int length)
    {
        var head = Encoding.Latin1.GetBytes(text);
        var seed = BinaryPrimitives.ReadUInt64BigEndian(SHA256.HashData(head));
        var bytes = new byte[length];
        for (var i = 0; i < length; i++)
        {
            var at = offset + i;
            var mixed = (seed + (ulong)at) * 0x9E3779B97F4A7C15;
            bytes[i] = at < head.Length ? head[at] : (byte)('a' + (((mixed ^ (mixed >> 29)) >> 8) % Letters));
        }

        return bytes;
    }

    /// <summary>The reply to a GetObject that returned these bytes.</summary>
    public static JsonObject Describe(ReadOnlySpan<byte> bytes) => bytes.Length <= MaxShown
        ? new JsonObject { ["Body"] = Encoding.Latin1.GetString(bytes) }
        : new JsonObject { ["Size"] = bytes.Length, ["Sha256"] = Convert.ToHexStringLower(SHA256.HashData(bytes)) };
}
