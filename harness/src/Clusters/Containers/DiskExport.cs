using Elastickv.Jepsen.Checker.Formats.Images.Tar;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>Unpacks a node's archive, as it streams in, into a folder of the run. Zeros become holes: a node preallocates log segments of 64 MB.</summary>
internal static class DiskExport
{
    private const int BlockSize = 64 * 1024;

    /// <summary>Extracts the regular files of a tar archive.</summary>
    /// <param name="archive">Plain or sparse, POSIX or GNU.</param>
    /// <param name="place">Maps a file's path segments to its destination; null skips the file.</param>
    /// <param name="cancellationToken">Cancellation leaves a partial copy.</param>
    /// <exception cref="InvalidDataException">The archive is damaged or breaks off.</exception>
    public static Task UnpackAsync(Stream archive, Func<IReadOnlyList<string>, string?> place, CancellationToken cancellationToken) =>
        Task.Run(() => CopyMembersAsync(archive, place, cancellationToken), cancellationToken);

    private static async Task CopyMembersAsync(
        Stream archive, Func<IReadOnlyList<string>, string?> place, CancellationToken cancellationToken)
    {
        await using var buffered = new BufferedStream(archive, BlockSize);
        var tar = new TarWalk(buffered);
        while (tar.Next() is { } member)
        {
            if (Place(member.Name) is not { } path)
                continue;
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            if (member.LinkTo is { } first)
            {
                // The tables of a Pebble checkpoint are hard links. An archive has their bytes under one name only.
                var source = Place(first)
                    ?? throw new InvalidDataException($"{member.Name} is a link to {first}, which was not copied");
                await SparseCopy.CopyAsync(source, path, cancellationToken);
                continue;
            }

            Copy(tar, member, path, cancellationToken);
            // The mode is evidence, too (a sidecar must be 0600), but the copy has to stay readable.
            File.SetUnixFileMode(path, member.Mode | UnixFileMode.UserRead);
        }

        string? Place(string name) => Parts(name) is { } parts ? place(parts) : null;
    }

    /// <summary>
    /// Splits an archive entry's name into segments. Returns null if any is <c>.</c> or <c>..</c>, to prevent path
    /// traversal.
    /// </summary>
    private static string[]? Parts(string name)
    {
        var parts = name.Split('/', StringSplitOptions.RemoveEmptyEntries);
        return Array.Exists(parts, part => part is "." or "..") ? null : parts;
    }

    private static void Copy(TarWalk source, TarMember member, string path, CancellationToken cancellationToken)
    {
        using var target = new FileStream(path, FileMode.Create, FileAccess.Write, FileShare.Read, bufferSize: 0);
        var block = new byte[BlockSize];
        foreach (var extent in member.Extents)
        {
            for (var (position, end) = (extent.Offset, extent.Offset + extent.Length); position < end;)
            {
                cancellationToken.ThrowIfCancellationRequested();
                var bytes = block.AsSpan(0, source.Read(block.AsSpan(0, (int)Math.Min(BlockSize, end - position))));
                if (bytes.ContainsAnyExcept((byte)0))
                {
                    target.Position = position;
                    target.Write(bytes);
                }

                position += bytes.Length;
            }
        }

        target.SetLength(member.Length);
    }
}
