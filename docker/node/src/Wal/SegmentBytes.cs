using Elastickv.Node.Files;

namespace Elastickv.Node.Wal;

/// <summary>Reads a WAL segment without its sparse preallocated tail, which is usually most of the file.</summary>
internal static class SegmentBytes
{
    /// <summary>
    /// Reads a segment, omitting the sparse tail only if no whole or damaged record can extend into it.
    /// </summary>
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
