using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Nemesis.Disks;

/// <summary>
/// Checkpoints SQLite WALs into their databases before corruption. Damage to a WAL tests little, since SQLite discards
/// its tail and the node replays the Raft log.
/// </summary>
internal static class SqliteCheckpoints
{
    private const string Journal = SqliteFile.Journal, Index = SqliteFile.Index;

    public static DiskImage Checkpoint(DiskImage image)
    {
        var databases = image.Files.Where(file => JournalOf(image, file) is not null).ToList();
        var left = image.Files.Where(file => !databases.Exists(database => file.Path == database.Path + Journal || file.Path == database.Path + Index));
        var merged = left.Select(
            file => JournalOf(image, file) is { } journal ? file.With(SqliteFile.Edit(file, journal)) : file);
        return image with { Files = [.. merged] };
    }

    public static byte[] Read(this DiskFile file)
    {
        using var stream = file.Open();
        var bytes = new byte[file.Length];
        stream.ReadExactly(bytes);
        return bytes;
    }

    /// <summary>Returns an in-memory copy of the file with new content.</summary>
    public static DiskFile With(this DiskFile file, byte[] bytes) => file with { Length = bytes.Length, Open = () => new MemoryStream(bytes, writable: false) };

    private static DiskFile? JournalOf(DiskImage image, DiskFile database) =>
        image.Files.FirstOrDefault(file => file.Length > 0 && file.Path == database.Path + Journal);
}
