using System.Data.Common;
using Microsoft.Data.Sqlite;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>A run archive in a SQLite file, which is created on first use.</summary>
internal sealed class SqliteArchive(string file) : SqlArchive
{
    private readonly string _connection = new SqliteConnectionStringBuilder { DataSource = file, Pooling = false, ForeignKeys = true }.ConnectionString;

    public override string Address => file;

    private protected override SqlDialect Dialect { get; } = new("integer primary key", "select name from sqlite_master where name = 'schema_version'");

    private protected override async Task<DbConnection> ConnectAsync(CancellationToken cancellationToken)
    {
        var connection = new SqliteConnection(_connection);
        await connection.OpenAsync(cancellationToken);
        return connection;
    }

    private protected override Task EnterAsync(SqlSession session) => Task.CompletedTask;

    /// <summary>Does nothing, because the transaction already holds the file's write lock.</summary>
    private protected override Task LockAsync(SqlSession session) => Task.CompletedTask;

    private protected override async Task WriteAsync(SqlSession session, RowSet rows)
    {
        await using var command = session.Connection.CreateCommand();
        command.Transaction = session.Transaction;
        command.CommandText = $"insert into {rows.Table} ({string.Join(", ", rows.Columns)}) values ({string.Join(", ", rows.Columns.Select(column => $"@{column}"))})";
        var parameters = rows.Columns.Select(column => new SqliteParameter { ParameterName = column }).ToArray();
        command.Parameters.AddRange(parameters);
        foreach (var row in rows.Rows)
        {
            session.Cancelled.ThrowIfCancellationRequested();
            for (var i = 0; i < row.Length; i++)
                parameters[i].Value = SqlText.Clean(row[i]) ?? DBNull.Value;
            await command.ExecuteNonQueryAsync(session.Cancelled);
        }
    }
}
