using System.Data.Common;
using Npgsql;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>A run archive in the PostgreSQL schema <c>elastickv_jepsen</c>, which is created on first use.</summary>
internal sealed class PostgresArchive : SqlArchive
{
    private const string Schema = "elastickv_jepsen";

    /// <summary>The advisory lock id for schema migrations: "EKVJ" followed by a lock number.</summary>
    private const long SchemaLock = 0x454b564a_00000001;

    private readonly NpgsqlConnectionStringBuilder _connection;

    public PostgresArchive(NpgsqlConnectionStringBuilder connection)
    {
        // One connection at a time, and then for a moment: a pool would only hold it open.
        _connection = new NpgsqlConnectionStringBuilder(connection.ConnectionString) { Pooling = false };
        _connection.ApplicationName ??= "elastickv-jepsen";
    }

    public override string Address => PostgresAddress.Describe(_connection);

    private protected override SqlDialect Dialect { get; } = new("bigint generated always as identity primary key", $"select to_regclass('{Schema}.schema_version')::text");

    private protected override async Task<DbConnection> ConnectAsync(CancellationToken cancellationToken)
    {
        var settings = new NpgsqlConnectionStringBuilder(_connection.ConnectionString);
        // Npgsql checks target_session_attrs only for a list of hosts, and throws for one. Listed twice, one host is a list.
        if (settings.TargetSessionAttributes is not null && settings.Host?.Contains(',') == false)
            settings.Host = $"{settings.Host},{settings.Host}";
        var connection = new NpgsqlConnection(settings.ConnectionString);
        await connection.OpenAsync(cancellationToken);
        return connection;
    }

    private protected override Task EnterAsync(SqlSession session) => session.ExecuteAsync($"set local search_path to {Schema}");

    private protected override async Task LockAsync(SqlSession session)
    {
        await session.ExecuteAsync("select pg_advisory_xact_lock(@lock)", ("lock", SchemaLock));
        // A user without the CREATE privilege can still use an existing schema.
        if (await session.ScalarAsync("select nspname::text from pg_namespace where nspname = @schema", ("schema", Schema)) is null)
            await session.ExecuteAsync($"create schema {Schema}");
    }

    private protected override async Task WriteAsync(SqlSession session, RowSet rows)
    {
        await using var copy = await ((NpgsqlConnection)session.Connection).BeginBinaryImportAsync(
            $"copy {rows.Table} ({string.Join(", ", rows.Columns)}) from stdin (format binary)", session.Cancelled);
        foreach (var row in rows.Rows)
        {
            session.Cancelled.ThrowIfCancellationRequested();
            await copy.WriteRowAsync(session.Cancelled, [.. row.Select(SqlText.Clean)]);
        }

        await copy.CompleteAsync(session.Cancelled);
    }
}
