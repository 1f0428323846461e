using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Microsoft.Data.Sqlite;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>Changes a copy of a SQLite database that belongs to a disk image.</summary>
internal static class SqliteFile
{
    public const string Journal = "-wal", Index = "-shm";

    /// <summary>Returns the bytes of the changed database, with its journal merged into it.</summary>
    /// <param name="rows">Rows to write into the reference node's table. A null value deletes the row.</param>
    public static byte[] Edit(DiskFile database, DiskFile? journal, params (byte[] Key, byte[]? Value)[] rows)
    {
        using var folder = TemporaryFolder.Create("journal");
        var path = Path.Combine(folder.Path, "database");
        File.WriteAllBytes(path, database.ReadContent().Span);
        File.WriteAllBytes(path + Journal, journal is null ? [] : journal.ReadContent().Span);
        var source = new SqliteConnectionStringBuilder { DataSource = path, Pooling = false };
        using (var connection = new SqliteConnection(source.ToString()))
        {
            connection.Open();
            Write(connection, rows);
            using var command = connection.CreateCommand();
            command.CommandText = "PRAGMA wal_checkpoint(TRUNCATE)";
            command.ExecuteNonQuery();
        }

        return File.ReadAllBytes(path);
    }

    private static void Write(SqliteConnection connection, IEnumerable<(byte[] Key, byte[]? Value)> rows)
    {
        using var transaction = connection.BeginTransaction();
        foreach (var (key, value) in rows)
        {
            using var command = connection.CreateCommand();
            command.CommandText = value is null
                ? "DELETE FROM rows WHERE key = $key"
                : "INSERT OR REPLACE INTO rows VALUES ($key, $value)";
            command.Parameters.AddWithValue("$key", key);
            command.Parameters.AddWithValue("$value", value ?? []);
            command.ExecuteNonQuery();
        }

        transaction.Commit();
    }
}
