using Elastickv.Node.Files;

namespace Elastickv.Node.Wal;

/// <summary>Reads a segment without the hole at its end, which is usually nearly all of it.</summary>
internal static class SegmentBytes
{
    /// <summary>The hole is left out only if no record, whole or damaged, can reach into it.</summary>
    public static byte[] Read(string path)
    {
        using var file = File.OpenHandle(path);
        var data = new byte[PosixFile.FindEndOfData(file)];
        return RandomAccess.Read(file, data, 0) == data.Length && EndsCleanly(data) ? data : File.ReadAllBytes(path);
    }

    private static bool EndsCleanly(ReadOnlySpan<byte> rest)
    {
        while (rest.Length >= RecordFrame.Size
            && RecordFrame.Read(rest) is { IsSound: true, Length: > 0 } frame
            && frame.Total <= rest.Length)
        {
            rest = rest[(int)frame.Total..];
        }

        return !rest.ContainsAnyExcept((byte)0);
    }
}
