using System.Buffers.Binary;
using System.Text;

namespace Elastickv.Node.S3.Rows;

/// <summary>
/// Keys of rows: <c>!s3|bucket|</c> and the name; <c>!s3|object|</c>, BE4 length and name of the bucket, and the object's key; for uploads and their parts the same with BE4 length before
/// the key, then the upload's id, and a part's BE4 number. The layout is the reference node's own.
/// </summary>
internal static class RowKeys
{
    public static byte[] Bucket(string bucket) => [.. "!s3|bucket|"u8, .. Encoding.UTF8.GetBytes(bucket)];

    /// <summary>Returns an object's row key, or the scan prefix for a partial key.</summary>
    public static byte[] Object(string bucket, string key) => [.. "!s3|object|"u8, .. Sized(bucket), .. Encoding.UTF8.GetBytes(key)];

    /// <summary>
    /// Returns an upload's row key. With an empty <c>id</c>, returns the key prefix of all uploads of the object, or of
    /// the bucket if <c>key</c> is null.
    /// </summary>
    public static byte[] Upload(string bucket, string? key, string id) => [.. "!s3|upload|"u8, .. Sized(bucket), .. key is null ? [] : Sized(key), .. Encoding.UTF8.GetBytes(id)];

    /// <summary>The prefix of an upload's parts.</summary>
    public static byte[] Parts(string bucket, string key, string id) => [.. PartPrefix, .. Sized(bucket), .. Sized(key), .. Sized(id)];

    public static byte[] Part(string bucket, string key, string id, int number) => [.. Parts(bucket, key, id), .. Size(number)];

    public static bool IsPart(ReadOnlySpan<byte> rowKey) => rowKey.StartsWith(PartPrefix);

    private static ReadOnlySpan<byte> PartPrefix => "!s3|part|"u8;

    private static byte[] Sized(string text)
    {
        byte[] bytes = Encoding.UTF8.GetBytes(text);
        return [.. Size(bytes.Length), .. bytes];
    }

    private static byte[] Size(int number)
    {
        var bytes = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(bytes, number);
        return bytes;
    }
}
