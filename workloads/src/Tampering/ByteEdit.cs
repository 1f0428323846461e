namespace Elastickv.Jepsen.Workloads.Tampering;

/// <summary>
/// A change to the bytes of a log entry or a row: <c>intact</c>, <c>longer</c>, <c>cut N</c> or <c>byte N VALUE</c>.
/// </summary>
internal static class ByteEdit
{
    /// <summary>Returns null if the words are no edit. A position past the end changes nothing.</summary>
    public static Func<byte[], byte[]>? Parse(string[] words) => words switch
    {
        ["intact"] => bytes => bytes,
        ["longer"] => bytes => [.. bytes, 0],
        ["cut", var text] when ushort.TryParse(text, out var length) => bytes => [.. bytes.Take(length)],
        ["byte", var place, var text] when ushort.TryParse(place, out var at) && byte.TryParse(text, out var value) =>
            bytes => [.. bytes.Select((old, index) => index == at ? value : old)],
        _ => null,
    };

    /// <summary>Returns the low bytes of a number, the most significant first.</summary>
    public static byte[] ToBigEndian(ulong number, int size) =>
        [.. Enumerable.Range(1, size).Select(at => (byte)(number >> (8 * (size - at))))];
}
