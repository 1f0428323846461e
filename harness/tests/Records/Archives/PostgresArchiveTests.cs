using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Records.Archives;
using Npgsql;

namespace Elastickv.Jepsen.Harness.Tests.Records.Archives;

[Category("Slow")]
internal sealed class PostgresArchiveTests : ArchiveTests, IDisposable
{
    private PostgresServer? _server;
    private int _databases;

    [OneTimeSetUp]
    public void Start() => _server = PostgresServer.Start();

    public void Dispose() => _server?.Dispose();

    [Test]
    public async Task A_server_that_is_killed_in_the_midst_of_an_upload_keeps_what_it_had_and_no_half_run()
    {
        var archive = New();
        await archive.AddAsync(ArchiveSample.Run(1), default);
        var run = ArchiveSample.Run(2, operations: 20_000);

        Assert.That(
            async () => await archive.AddAsync(run with { History = new History(new BreakingOff(run.History, _server!.Kill)) }, default),
            Throws.TypeOf<ArchiveException>());
        Assert.That(async () => await archive.ReadRunsAsync(10, default), Throws.TypeOf<ArchiveException>().With.Message.Contains("127.0.0.1").And.Message.Not.Contains("secret"));
        _server!.StartAgain();

        Assert.That((await archive.ReadRunsAsync(10, default)).Select(kept => kept.Folder), Is.EqualTo(new[] { "rollout/1" }));
        Assert.That(await archive.AddAsync(run, default), Is.True);
        Assert.That(await CountAsync(archive, "runs"), Is.EqualTo(2));
    }

    [Test]
    public async Task Other_tables_in_the_database_are_untouched()
    {
        var archive = New();
        await archive.InTransactionAsync(async session => { await session.ExecuteAsync("create table public.runs (mine text)"); return 0; }, default);

        await archive.AddAsync(ArchiveSample.Run(1), default);

        Assert.That(await CountAsync(archive, "public.runs"), Is.Zero);
        Assert.That(await CountAsync(archive, "elastickv_jepsen.runs"), Is.EqualTo(1));
    }

    [Test]
    public async Task Target_session_attrs_is_checked_for_a_single_host()
    {
        var address = New().Address;
        var primary = new PostgresArchive(PostgresAddress.Parse($"{address}?target_session_attrs=read-write"));
        var standby = new PostgresArchive(PostgresAddress.Parse($"{address}?target_session_attrs=standby"));

        Assert.That(await primary.AddAsync(ArchiveSample.Run(1), default), Is.True);
        Assert.That(async () => await standby.ReadRunsAsync(10, default), Throws.TypeOf<ArchiveException>());
    }

    private protected override SqlArchive New()
    {
        var address = PostgresAddress.Parse(_server!.Uri);
        var name = $"archive{++_databases}";
        using var connection = new NpgsqlConnection(address.ConnectionString + ";Pooling=false");
        connection.Open();
        using var command = new NpgsqlCommand($"create database {name}", connection);
        command.ExecuteNonQuery();
        address.Database = name;
        return new PostgresArchive(address);
    }

    private protected override SqlArchive Again(SqlArchive archive) => new PostgresArchive(PostgresAddress.Parse(archive.Address));
}
