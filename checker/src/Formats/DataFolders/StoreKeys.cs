using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

/// <summary>Tells which <see cref="KeyCodec"/> a file of a store has, by the markers in its own folder.</summary>
internal static class StoreKeys
{
    private const int LongestOptions = 1 << 20;

    /// <summary>
    /// Returns the codec that the folder declares, or null. A store that is being built may have its options before its
    /// format file.
    /// </summary>
    /// <exception cref="IOException">The options cannot be read.</exception>
    public static KeyCodec? FindDeclared(DiskImage image, DiskFile file)
    {
        var folder = ListedPaths.FolderOf(file);
        var beside = image.Files.Where(other => ListedPaths.FolderOf(other) == folder).ToList();
        if (beside.Exists(other => other.Name == DataPaths.StoreFormat))
            return KeyCodec.Newest;
        return beside.Where(other => PebbleFolder.IsOptions(other) && other.Length <= LongestOptions)
            .Select(options => Derived.From(
                options, inputs: null, () => Tuple.Create(KeyCodec.FindNamedIn(options.ReadContent().Span))).Item1)
            .FirstOrDefault(codec => codec is not null);
    }

    /// <summary>
    /// Returns the codec of a Pebble table or log. One that was copied alone, or whose store is half deleted, has no
    /// marker. It has the newer keys if all of its keys fit them.
    /// </summary>
    /// <exception cref="IOException">A file cannot be read.</exception>
    public static KeyCodec Choose(DiskImage image, DiskFile file, IEnumerable<ReadOnlyMemory<byte>> keys) =>
        FindDeclared(image, file)
        ?? (keys.All(key => KeyCodec.Comparable.Decode(key.Span) is not null) ? KeyCodec.Newest : KeyCodec.Plain);
}
