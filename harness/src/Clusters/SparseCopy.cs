using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>Copies a file without filling its holes: a node preallocates log segments of 64 MB that are mostly zeros.</summary>
internal static class SparseCopy
{
    private const int BlockSize = 64 * 1024;

    public static async Task CopyAsync(string source, string target, CancellationToken cancellationToken)
    {
        // Pipes and sockets have no length. Opening one would block or fail.
        var isEmpty = new FileInfo(source) is { LinkTarget: null, Length: 0 };
        await using var from = isEmpty ? Stream.Null : UnlockedFile.OpenRead(source);
        await CopyAsync(from, target, cancellationToken);
        // The mode is evidence, too (a sidecar must be 0600), but the copy has to stay readable.
        File.SetUnixFileMode(target, File.GetUnixFileMode(source) | UnixFileMode.UserRead);
    }

    public static async Task CopyAsync(Stream from, string target, CancellationToken cancellationToken)
    {
        await using var to = new FileStream(target, FileMode.CreateNew, FileAccess.Write, FileShare.Read, bufferSize: 0);
        var block = new byte[BlockSize];
        long length = 0;
        int read;
        while ((read = await from.ReadAtLeastAsync(block, BlockSize, throwOnEndOfStream: false, cancellationToken)) > 0)
        {
            if (block.AsSpan(0, read).IndexOfAnyExcept((byte)0) >= 0)
            {
                to.Position = length;
                await to.WriteAsync(block.AsMemory(0, read), cancellationToken);
            }
            length += read;
            // Reading a hole fills the page cache with zeros.
            if (from is FileStream { CanSeek: true, Length: var end } && length < end)
            {
                length = DataExtents.Of(from, end, length).Select(data => data.Start).FirstOrDefault(end);
                from.Position = length;
            }
        }
        to.SetLength(length);
    }
}
