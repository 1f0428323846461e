using System.Collections.Immutable;
using System.Data.Common;
using System.Net.Sockets;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>
/// A run archive in a relational database. Each call uses its own connection and transaction, so it is atomic.
/// </summary>
internal abstract class SqlArchive : IArchive
{
    public abstract string Address { get; }

    private protected abstract SqlDialect Dialect { get; }

    public Task<ImmutableHashSet<RunIdentity>> ReadIdentitiesAsync(CancellationToken cancellationToken) =>
        InTransactionAsync(RunTable.ReadIdentitiesAsync, cancellationToken);

    public Task<bool> AddAsync(ArchivedRun run, CancellationToken cancellationToken) => InTransactionAsync(
        async session =>
        {
            if (await RunTable.WriteAsync(session, run.Identity, run.Outline) is not { } id)
                return false;
            foreach (var part in RunParts.Of(id, run))
            {
                await session.ExecuteAsync($"delete from {part.Table} where run = @run", ("run", id));
                await WriteAsync(session, part);
            }

            return true;
        },
        cancellationToken);

    public Task<ImmutableArray<RunOutline>> ReadRunsAsync(int most, CancellationToken cancellationToken) =>
        InTransactionAsync(session => RunTable.ReadAsync(session, most), cancellationToken);

    public Task<ImmutableArray<RunSpeed>> ReadSpeedsAsync(int most, CancellationToken cancellationToken) =>
        InTransactionAsync(session => SpeedTable.ReadAsync(session, most), cancellationToken);

    public Task<IReadOnlyDictionary<Situation, int>> ReadSituationsAsync(string name, ulong belowSeed, CancellationToken cancellationToken) =>
        InTransactionAsync(session => SituationTable.ReadAsync(session, name, belowSeed), cancellationToken);

    private protected abstract Task<DbConnection> ConnectAsync(CancellationToken cancellationToken);

    /// <summary>Prepares the session so that unqualified table names resolve.</summary>
    private protected abstract Task EnterAsync(SqlSession session);

    /// <summary>Takes an exclusive schema migration lock until the transaction ends.</summary>
    private protected abstract Task LockAsync(SqlSession session);

    private protected abstract Task WriteAsync(SqlSession session, RowSet rows);

    /// <summary>Runs work in a transaction, after migrating the schema if necessary.</summary>
    /// <exception cref="ArchiveException">The database cannot be reached, or refuses.</exception>
    internal async Task<T> InTransactionAsync<T>(Func<SqlSession, Task<T>> work, CancellationToken cancellationToken)
    {
        try
        {
            await using var connection = await ConnectAsync(cancellationToken);
            await using var transaction = await connection.BeginTransactionAsync(cancellationToken);
            var session = new SqlSession(connection, transaction, cancellationToken);
            await EnterAsync(session);
            await SchemaVersion.MigrateAsync(session, Dialect, () => LockAsync(session));
            var result = await work(session);
            await transaction.CommitAsync(cancellationToken);
            return result;
        }
        catch (Exception e) when (e is DbException or IOException or SocketException or TimeoutException or UnauthorizedAccessException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            throw new ArchiveException($"Cannot access archive {Address}: {e.Message.ReplaceLineEndings(" ")}", e);
        }
    }
}
