using System.Text;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Tests.Forge;

/// <summary>Small means to spell out the bytes of a format.</summary>
internal static class RawBytes
{
    /// <summary>Spaces are for the reader.</summary>
    public static byte[] Hex(string digits) => Convert.FromHexString(digits.Replace(" ", ""));

    public static byte[] Utf8(string text) => Encoding.UTF8.GetBytes(text);

    public static string TextOf(ReadOnlySpan<byte> bytes) => Encoding.UTF8.GetString(bytes);

    public static string Listed<T>(IEnumerable<T> items) => string.Join(' ', items);

    public static DiskFile FileOf(byte[] content, string path = "file") => DiskFile.Of(path, content);

    public static DiskFile Unreadable(string path, long length = 100) => new(path, length, () => throw new IOException("no access"));

    public static DiskImage ImageOf(params DiskFile[] files) => new("n1", "final", [.. files]);

    public static byte[] Filled(int length, byte value = (byte)'x') => Enumerable.Repeat(value, length).ToArray();

    /// <summary>Bytes that do not compress; always the same.</summary>
    public static byte[] Noise(int length)
    {
        var bytes = new byte[length];
        new Random(1).NextBytes(bytes);
        return bytes;
    }

    /// <summary>A copy with other bytes at one place.</summary>
    public static byte[] Changed(byte[] bytes, Index at, params byte[] others)
    {
        byte[] copy = [.. bytes];
        others.CopyTo(copy.AsSpan(at));
        return copy;
    }

    /// <summary>Every way to cut something off the end, the shortest rest first.</summary>
    public static IEnumerable<byte[]> Beginnings(byte[] bytes) => Enumerable.Range(0, bytes.Length).Select(length => bytes[..length]);

    /// <summary>Reads a stream to its end in pieces of this size, and closes it.</summary>
    public static byte[] Drain(Stream stream, int piece = 4096)
    {
        using var source = stream;
        var all = new MemoryStream();
        source.CopyTo(all, piece);
        return all.ToArray();
    }
}
