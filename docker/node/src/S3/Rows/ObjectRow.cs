using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text;
using Elastickv.Node.Codecs;

namespace Elastickv.Node.S3.Rows;

/// <summary>
/// A stored object or upload part: ETag and content type (each BE4 length-prefixed), BE8 modification time in Unix
/// milliseconds, then the body. This layout is not upstream's.
/// </summary>
/// <param name="Tag">The unquoted ETag: the body's MD5, or the multipart digest.</param>
internal sealed record ObjectRow(string Tag, string ContentType, long ModifiedMs, ReadOnlyMemory<byte> Body)
{
    [SuppressMessage("Security", "CA5351", Justification = "S3 names contents by their MD5; nothing is protected by it.")]
    public static byte[] Digest(ReadOnlySpan<byte> bytes) => MD5.HashData(bytes);

    public static ObjectRow Of(ReadOnlyMemory<byte> body, string contentType, long modifiedMs) => new(Convert.ToHexStringLower(Digest(body.Span)), contentType, modifiedMs, body);

    public static ObjectRow Decode(byte[] row)
    {
        var reader = new WireReader(row, reason => new InvalidDataException("row of an object: " + reason));
        string tag = Encoding.ASCII.GetString(reader.Bytes());
        string type = Encoding.ASCII.GetString(reader.Bytes());
        return new ObjectRow(tag, type, (long)reader.UInt64(), row.AsMemory(reader.Position));
    }

    public byte[] Encode()
    {
        var buffer = new ArrayBufferWriter<byte>(Body.Length + 256);
        var writer = new WireWriter(buffer);
        writer.Bytes(Encoding.ASCII.GetBytes(Tag));
        writer.Bytes(Encoding.ASCII.GetBytes(ContentType));
        writer.UInt64((ulong)ModifiedMs);
        buffer.Write(Body.Span);
        return writer.ToArray();
    }
}
