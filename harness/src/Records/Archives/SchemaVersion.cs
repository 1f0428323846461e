using System.Globalization;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>Makes the tables of an archive, and brings those of an older build up to date: the files of the folder <c>Schema</c>, in their order, each once.</summary>
internal static class SchemaVersion
{
    private const string Prefix = "archive/";

    /// <param name="session">The transaction in which it happens.</param>
    /// <param name="dialect">What the database understands.</param>
    /// <param name="takeLock">Keeps others from doing the same at once.</param>
    /// <exception cref="ArchiveException">A newer build made the tables.</exception>
    public static async Task BringUpToDateAsync(SqlSession session, SqlDialect dialect, Func<Task> takeLock)
    {
        var steps = Steps();
        // Who may only read needs no lock.
        if (await ReadAsync(session, dialect) == steps.Count)
            return;
        await takeLock();
        var version = await ReadAsync(session, dialect);
        if (version > steps.Count)
            throw new ArchiveException($"the archive has schema version {version}, but this build supports only up to {steps.Count}: use a newer build.");
        if (version == 0)
            await session.ExecuteAsync("create table schema_version (version bigint not null)");
        foreach (var step in steps.Skip(version))
            await session.ExecuteAsync(Text(step).Replace("{key}", dialect.KeyType, StringComparison.Ordinal));
        await session.ExecuteAsync("delete from schema_version");
        await session.ExecuteAsync("insert into schema_version values (@version)", ("version", (long)steps.Count));
    }

    private static async Task<int> ReadAsync(SqlSession session, SqlDialect dialect) =>
        await session.ScalarAsync(dialect.HasVersion) is null
            ? 0
            : Convert.ToInt32(await session.ScalarAsync("select max(version) from schema_version"), CultureInfo.InvariantCulture);

    private static List<string> Steps() => [.. typeof(SchemaVersion).Assembly.GetManifestResourceNames().Where(name => name.StartsWith(Prefix, StringComparison.Ordinal)).Order(StringComparer.Ordinal)];

    private static string Text(string name)
    {
        using var text = new StreamReader(typeof(SchemaVersion).Assembly.GetManifestResourceStream(name)!);
        return text.ReadToEnd();
    }
}
