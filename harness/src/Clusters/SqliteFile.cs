using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Microsoft.Data.Sqlite;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>Changes a copy of a SQLite database that belongs to a disk image.</summary>
internal static class SqliteFile
{
    public const string Journal = "-wal", Index = "-shm";

    /// <summary>Returns the bytes of the changed database, with its journal merged into it.</summary>
    public static byte[] Edit(DiskFile database, DiskFile? journal, Action<SqliteConnection>? edit = null)
    {
        using var folder = TemporaryFolder.Create("journal");
        var path = Path.Combine(folder.Path, "database");
        File.WriteAllBytes(path, database.ReadContent().Span);
        File.WriteAllBytes(path + Journal, journal is null ? [] : journal.ReadContent().Span);
        var source = new SqliteConnectionStringBuilder { DataSource = path, Pooling = false };
        using (var connection = new SqliteConnection(source.ToString()))
        {
            connection.Open();
            edit?.Invoke(connection);
            using var command = connection.CreateCommand();
            command.CommandText = "PRAGMA wal_checkpoint(TRUNCATE)";
            command.ExecuteNonQuery();
        }

        return File.ReadAllBytes(path);
    }
}
