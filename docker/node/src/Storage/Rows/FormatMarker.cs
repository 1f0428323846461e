using Elastickv.Node.Files;

namespace Elastickv.Node.Storage.Rows;

/// <summary>The file in a store's folder that declares <see cref="KeyFormat.Upstream"/>.</summary>
internal static class FormatMarker
{
    private const string FileName = "ELASTICKV-MVCC-FORMAT";

    private static ReadOnlySpan<byte> Content => """{"path":"","format":"elastickv.mvcc.memcomparable.v2"}"""u8;

    public static KeyFormat Read(string directory) =>
        File.Exists(Path.Combine(directory, FileName)) ? KeyFormat.Upstream : KeyFormat.Plain;

    /// <summary>Marks the folder of a new store, or checks that an existing store has the format.</summary>
    /// <exception cref="RowStoreException">The store has the other format.</exception>
    public static void Ensure(string directory, KeyFormat format)
    {
        if (Read(directory) == format)
            return;
        if (format == KeyFormat.Plain)
            throw new RowStoreException($"store: {directory} is of the upstream profile; start the node in that");
        if (File.Exists(Path.Combine(directory, RowStore.FileName)))
        {
            throw new RowStoreException(
                $"MVCC v2 required at \"{directory}\" (v1 or missing format marker); run scripts/mvcc-offline.sh help "
                + "on a stopped copy");
        }

        DurableDirectory.Create(directory);
        AtomicFile.Replace(FileOperations.Instance, Path.Combine(directory, FileName), Content);
    }
}
