using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Microsoft.Data.Sqlite;

namespace Elastickv.Jepsen.Nemesis.Disks;

/// <summary>
/// Checkpoints SQLite WALs into their databases before corruption. Damage to a WAL tests little, since SQLite discards
/// its tail and the node replays the Raft log.
/// </summary>
internal static class SqliteCheckpoints
{
    private const string Journal = "-wal";
    private const string Index = "-shm";

    public static DiskImage Checkpoint(DiskImage image)
    {
        var databases = image.Files.Where(file => JournalOf(image, file) is not null).ToList();
        var left = image.Files.Where(file => !databases.Exists(database => file.Path == database.Path + Journal || file.Path == database.Path + Index));
        return image with { Files = [.. left.Select(file => JournalOf(image, file) is { } journal ? Checkpoint(file, journal) : file)] };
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

    private static DiskFile Checkpoint(DiskFile database, DiskFile journal)
    {
        using var folder = TemporaryFolder.Create("journal");
        var path = Path.Combine(folder.Path, "database");
        File.WriteAllBytes(path, database.Read());
        File.WriteAllBytes(path + Journal, journal.Read());
        using (var connection = new SqliteConnection(new SqliteConnectionStringBuilder { DataSource = path, Pooling = false }.ToString()))
        {
            connection.Open();
            using var command = connection.CreateCommand();
            command.CommandText = "PRAGMA wal_checkpoint(TRUNCATE)";
            command.ExecuteNonQuery();
        }

        return database.With(File.ReadAllBytes(path));
    }
}
