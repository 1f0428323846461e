using System.Globalization;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>Creates and migrates an archive's tables by applying each script in <c>Schema</c> once, in order.</summary>
internal static class SchemaVersion
{
    private const string Prefix = "archive/";

    /// <param name="takeLock">Takes the lock that prevents concurrent migrations.</param>
    /// <exception cref="ArchiveException">A newer build made the tables.</exception>
    public static async Task MigrateAsync(SqlSession session, SqlDialect dialect, Func<Task> takeLock)
    {
        var steps = Steps();
        // A current schema needs no lock, so read-only users can proceed.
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

    private static List<string> Steps() =>
    [
        .. typeof(SchemaVersion).Assembly
            .GetManifestResourceNames()
            .Where(name => name.StartsWith(Prefix, StringComparison.Ordinal))
            .Order(StringComparer.Ordinal),
    ];

    private static string Text(string name)
    {
        using var text = new StreamReader(typeof(SchemaVersion).Assembly.GetManifestResourceStream(name)!);
        return text.ReadToEnd();
    }
}
