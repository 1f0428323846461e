using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Harness.Tests.Records.Archives;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Elastickv.Jepsen.Cli.Tests.Kills;

/// <summary>Stored runs on their way to an archive, and what of them is there if either side is killed in the midst of it.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[Category("Slow")]
internal sealed class KilledUploadTests : IDisposable
{
    private const int Runs = 3;

    /// <summary>So many that a run takes a while to write.</summary>
    private const int Operations = 20_000;

    private readonly string _store = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;

    public KilledUploadTests()
    {
        for (var number = 0; number < Runs; number++)
            Store(number);
    }

    public void Dispose() => Directory.Delete(_store, recursive: true);

    [TestCase(true, TestName = "The suite is killed while it sends a run to PostgreSQL")]
    [TestCase(false, TestName = "PostgreSQL is killed while the suite sends it a run")]
    public async Task A_killed_upload_resumes_without_lost_or_duplicate_rows(bool isSuite)
    {
        using var server = PostgresServer.Start();
        string[] command = ["archive", _store, "--to", server.Uri];
        await SuiteProcess.RunAsync("archive", new RunStore(_store).Runs.First().Root, "--to", server.Uri);
        // Holds the upload up, so that it is in its midst on every machine.
        await using (var held = await OpenAsync(server))
        {
            await ExecuteAsync(held, "begin; lock table elastickv_jepsen.operations in exclusive mode");
            using var upload = SuiteProcess.Start(command);
            await using var watch = await OpenAsync(server);
            await Eventually.IsTrue(
                () =>
                    upload.HasEnded
                        || CountAsync(
                            watch,
                            "pg_stat_activity where application_name = 'elastickv-jepsen' and wait_event_type = 'Lock'")
                            .GetAwaiter()
                            .GetResult() == 1,
                "the upload waits for the lock");
            if (isSuite)
            {
                await upload.KillAsync();
            }
            else
            {
                server.Kill();
                var end = await upload.EndAsync();
                Assert.That((end.Code, end.Error.Trim().Split('\n').Length), Is.EqualTo((255, 1)), end.Error);
                server.StartAgain();
            }
        }

        var again = await SuiteProcess.RunAsync(command);

        await using var connection = await OpenAsync(server);
        Assert.That(again.Output, Does.Contain("2 archived, 1 were there, 0 left out"), again.Error);
        Assert.That(await CountAsync(connection, "elastickv_jepsen.runs"), Is.EqualTo(Runs));
        Assert.That(await CountAsync(connection, "elastickv_jepsen.operations"), Is.EqualTo(Runs * Operations));
    }

    [Test]
    public async Task The_archive_of_the_store_has_whole_runs_only()
    {
        string[] command = ["archive", _store];
        var file = new RunStore(_store).Archive;
        await SuiteProcess.RunAsync("archive", new RunStore(_store).Runs.First().Root);
        using (var upload = SuiteProcess.Start(command))
        {
            await Eventually.IsTrue(() => upload.HasEnded || File.Exists($"{file}-journal"), "a run is being written");
            await upload.KillAsync();
        }

        var again = await SuiteProcess.RunAsync(command);

        await using var connection = new SqliteConnection($"Data Source={file};Pooling=false");
        await connection.OpenAsync();
        await using var count = new SqliteCommand("select group_concat(found) from (select count(*) as found from operations group by run)", connection);
        Assert.That(again.Output, Does.Contain(" 0 left out"), again.Error);
        Assert.That(await count.ExecuteScalarAsync(), Is.EqualTo($"{Operations},{Operations},{Operations}"));
    }

    private static async Task<NpgsqlConnection> OpenAsync(PostgresServer server)
    {
        var connection = new NpgsqlConnection(Harness.Records.Archives.PostgresAddress.Parse(server.Uri).ConnectionString + ";Pooling=false");
        await connection.OpenAsync();
        return connection;
    }

    private static async Task ExecuteAsync(NpgsqlConnection connection, string sql)
    {
        await using var command = new NpgsqlCommand(sql, connection);
        await command.ExecuteNonQueryAsync();
    }

    private static async Task<long> CountAsync(NpgsqlConnection connection, string from)
    {
        await using var command = new NpgsqlCommand($"select count(*) from {from}", connection);
        return (long)(await command.ExecuteScalarAsync())!;
    }

    /// <summary>A judged run with a history.</summary>
    private void Store(int number)
    {
        var run = new RunStore(_store).Create("rollout", DateTimeOffset.UnixEpoch.AddHours(number));
        var settings = new PlanSettings { Nodes = 3, TimeLimit = TimeSpan.FromSeconds(10), Rate = 50, Concurrency = 1, Workload = "registers", Faults = [], SnapshotCount = 500 };
        PlanFile.Write(new Plan { Version = Plan.CurrentVersion, Seed = (ulong)number, Settings = settings, Steps = [] }, run.Plan);
        File.WriteAllText(run.Timeline, string.Create(CultureInfo.InvariantCulture, $$"""{"time":{{12345 + number}},"kind":"phase","name":"phase0","nodes":[]}""") + "\n");
        using var history = HistoryWriter.Create(run.History);
        history.Append([.. Enumerable.Range(0, Operations).Select(index => new Operation
        {
            Index = index,
            Time = 20_000L + index,
            Process = 0,
            Type = index % 2 == 0 ? OperationType.Invoke : OperationType.Ok,
            Function = "write",
            Key = "r1",
            Value = OperationValue.Of($"v{index / 2}"),
        })]);
        using var verdict = File.Create(run.Verdict);
        VerdictFile.Write(new RunVerdict([new CheckResult("durable", Verdict.Valid, [], ImmutableSortedDictionary<string, long>.Empty)]), verdict);
    }
}
