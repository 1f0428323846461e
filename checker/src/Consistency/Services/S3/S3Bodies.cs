using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Checker.Consistency.Services.S3;

/// <summary>
/// The bodies of objects in a history of the model <c>s3</c>. A request gives a text and a size, and the body is that
/// text followed by letters that depend on it and on their offset. So a chunk that is stale or misplaced shows.
/// </summary>
public static class S3Bodies
{
    /// <summary>A longer body stands in a reply as its digest.</summary>
    private const int MaxShown = 128;

    private const int Letters = 26;

    /// <summary>The bytes of a body from an offset on.</summary>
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
