using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Archives;

namespace Elastickv.Jepsen.Harness.Tests.Records.Archives;

/// <summary>What every archive does, whatever it stands on.</summary>
[FixtureLifeCycle(LifeCycle.SingleInstance)]
internal abstract class ArchiveTests
{
    /// <summary>A new one, with nothing in it, not even tables.</summary>
    private protected abstract SqlArchive New();

    /// <summary>The same from another process.</summary>
    private protected abstract SqlArchive Again(SqlArchive archive);

    [Test]
    public async Task An_archived_run_round_trips()
    {
        var archive = New();
        var run = ArchiveSample.Run(1);

        Assert.That(await archive.AddAsync(run, default), Is.True);

        var outline = (await archive.ReadRunsAsync(10, default)).Single();
        var speeds = await archive.ReadSpeedsAsync(10, default);
        Assert.Multiple(() =>
        {
            Assert.That(
                outline.Causes.Single(),
                Is.EqualTo(
                    new CauseOutline(
                        "cleartext",
                        "values stand in clear where they must be sealed",
                        1)
                    { KnownIssue = "U-1", Issue = "U-1" }));
            Assert.That(outline with { Causes = [] }, Is.EqualTo(run.Outline with { Causes = [] }));
            Assert.That(speeds.Select(speed => speed.Speed), Is.EquivalentTo(run.Speeds).And.Not.Empty);
            Assert.That(speeds[0].Build.Commit, Is.EqualTo("c0ffee"));
        });
    }

    [Test]
    public async Task Situations_are_counted_over_the_runs_of_one_name_with_smaller_seeds()
    {
        var archive = New();
        var situation = new Situation("phase2", Situation.Election, Situation.Leader, "disk");
        foreach (var (number, (name, seed)) in new[] { ("swarm", 9UL), ("swarm", 99UL), ("swarm", 100UL), ("swarm", 1_000UL), ("rollout", 1UL) }.Index())
        {
            var run = ArchiveSample.Run(number, operations: 2);
            var outline = run.Outline with { Folder = $"{name}/{number}", Seed = seed };
            await archive.AddAsync(run with { Outline = outline, Verdict = run.Verdict with { Situations = [situation] } }, default);
        }

        Assert.That(await archive.ReadSituationsAsync("swarm", 100, default), Is.EqualTo(new Dictionary<Situation, int> { [situation] = 2 }));
    }

    [Test]
    public async Task The_history_is_kept_as_clients_saw_it()
    {
        var archive = New();
        var (run, strange) = (ArchiveSample.Run(1), "a\0b\n\\N\t\"€𝄞");
        var told = run.History[^1] with { Index = run.History.Count, Error = strange };
        await archive.AddAsync(run with { History = new History([.. run.History, told]) }, default);

        var rows = await archive.InTransactionAsync(
            session => session.ReadAsync(
                "select idx, time_ns, process, type, function, key, value, error, node from operations order by idx",
                row => (row.GetInt64(0), row.GetInt64(1), row.GetInt32(2), row.GetString(3), row.GetString(4), row.OptionalText(5), row.OptionalText(6), row.OptionalText(7), row.OptionalText(8))),
            default);

        Assert.That(rows.SkipLast(1), Is.EqualTo(run.History.Select(operation => (
            operation.Index, operation.Time, operation.Process, $"{operation.Type}".ToLowerInvariant(), operation.Function, operation.Key, operation.Value.Text, operation.Error, operation.Node))));
        Assert.That(rows[^1].Item8, Is.EqualTo(strange.Replace('\0', '␀')));
    }

    [Test]
    public async Task The_same_run_is_never_stored_twice()
    {
        var archive = New();
        var run = ArchiveSample.Run(1);

        var added = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => Task.Run(() => Again(archive).AddAsync(run, default))));

        Assert.That(added.Count(isNew => isNew), Is.EqualTo(1));
        Assert.That(await archive.ReadIdentitiesAsync(default), Is.EqualTo(new[] { run.Identity }));
        Assert.That(await CountAsync(archive, "runs"), Is.EqualTo(1));
        Assert.That(await CountAsync(archive, "operations"), Is.EqualTo(run.History.Count));
    }

    [Test]
    public async Task A_new_verdict_replaces_the_archived_one()
    {
        var archive = New();
        await archive.AddAsync(ArchiveSample.Run(1), default);
        var again = ArchiveSample.Run(1, Verdict.Valid, "second") with { Verdict = new RunVerdict([]) };

        Assert.That(await archive.AddAsync(again, default), Is.True);

        Assert.That((await archive.ReadRunsAsync(10, default)).Single().Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(await CountAsync(archive, "findings"), Is.Zero);
        Assert.That(await CountAsync(archive, "operations"), Is.EqualTo(again.History.Count));
    }

    [Test]
    public async Task Concurrent_first_uploads_create_the_tables_once()
    {
        var archive = New();

        await Task.WhenAll(Enumerable.Range(0, 6).Select(number => Task.Run(() => Again(archive).AddAsync(ArchiveSample.Run(number), default))));

        Assert.That((await archive.ReadRunsAsync(4, default)).Select(run => run.Folder), Is.EqualTo(new[] { "rollout/2", "rollout/3", "rollout/4", "rollout/5" }));
    }

    [Test]
    public async Task An_interrupted_upload_stores_nothing()
    {
        var archive = New();
        using var stop = new CancellationTokenSource();
        var run = ArchiveSample.Run(1);
        var endless = new History(new BreakingOff(run.History, () => stop.Cancel()));

        Assert.That(async () => await archive.AddAsync(run with { History = endless }, stop.Token), Throws.InstanceOf<OperationCanceledException>());

        Assert.That(await CountAsync(archive, "runs"), Is.Zero);
        Assert.That(await archive.AddAsync(run, default), Is.True);
    }

    [Test]
    public async Task Tables_of_a_newer_build_are_left_alone()
    {
        var archive = New();
        await archive.ReadRunsAsync(1, default);
        await archive.InTransactionAsync(async session => { await session.ExecuteAsync("update schema_version set version = 99"); return 0; }, default);

        Assert.That(async () => await archive.AddAsync(ArchiveSample.Run(1), default), Throws.TypeOf<ArchiveException>().With.Message.Contains("newer build"));
    }

    private protected static async Task<long> CountAsync(SqlArchive archive, string table) =>
        (long)(await archive.InTransactionAsync(session => session.ScalarAsync($"select count(*) from {table}"), default))!;
}
