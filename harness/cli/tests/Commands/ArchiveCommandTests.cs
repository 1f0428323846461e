using Elastickv.Jepsen.Cli.Launch.Archives;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Plans.Generation;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

/// <summary>Runs on their way from a store to an archive, and what <c>trends</c> makes of them.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class ArchiveCommandTests : IDisposable
{
    private const string Away = "postgres://ann:secret@127.0.0.1:1/runs";

    private readonly string _store = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;
    private readonly RunFolder _run;

    public ArchiveCommandTests()
    {
        _run = new RunStore(_store).Create("rollout", new DateTimeOffset(2026, 8, 22, 10, 11, 12, TimeSpan.Zero));
        PlanFile.Write(
            PlanGenerator.Generate(1, new PlanSettings
            {
                Nodes = 3,
                TimeLimit = TimeSpan.FromSeconds(30),
                Rate = 10,
                Concurrency = 3,
                Workload = "registers",
                Faults = [],
                SnapshotCount = 100,
            }, []),
            _run.Plan);
        File.WriteAllBytes(_run.Kek, new byte[32]);
        File.WriteAllText(_run.Timeline, """{"time":12345,"kind":"phase","name":"phase0","nodes":[]}""" + "\n");
        File.WriteAllText(_run.History, """
            {"index":0,"time":20000,"process":3,"type":"invoke","f":"write","key":"r1","value":"a","node":"n1"}
            {"index":1,"time":5020000,"process":3,"type":"ok","f":"write","key":"r1","value":"a","node":"n1"}

            """);
    }

    public void Dispose() => Directory.Delete(_store, recursive: true);

    [Test]
    [Category("Slow")]
    public async Task A_checked_run_is_archived_in_its_store_and_shown_by_trends()
    {
        await CommandLineRun.OfAsync("judge", _run.Root);

        var trends = await CommandLineRun.OfAsync("trends", "--store", _store);

        Assert.That(trends.Code, Is.Zero);
        Assert.That(trends.Output, Does.StartWith("1 run from 2026-08-22 to 2026-08-22: 1 ").And.Contain("rollout/20260822T101112.000Z").And.Match(@"phase0 +write +unknown +1 +\S+ +5\.0"));
    }

    [Test]
    public async Task An_unreachable_archive_keeps_the_exit_code_and_prints_the_upload_command()
    {
        var without = await CommandLineRun.OfAsync("judge", _run.Root);

        var run = await CommandLineRun.OfAsync("judge", _run.Root, "--archive", Away);

        Assert.That(run.Code, Is.EqualTo(without.Code).And.Not.EqualTo(255));
        Assert.That(
            run.Output,
            Does.Contain($"elastickv-jepsen archive {_run.Root} --to postgres://ann@127.0.0.1:1/runs")
                .And.Not.Contain(":secret"));
    }

    [Test]
    public async Task Archive_skips_runs_already_stored_and_reports_runs_without_a_verdict()
    {
        var unjudged = new RunStore(_store).Create("rollout", new DateTimeOffset(2026, 8, 22, 10, 11, 13, TimeSpan.Zero));
        File.Copy(_run.Plan, unjudged.Plan);
        await CommandLineRun.OfAsync("judge", _run.Root);
        File.Delete(new RunStore(_store).Archive);

        var first = await CommandLineRun.OfAsync("archive", _store);
        var again = await CommandLineRun.OfAsync("archive", _store);

        Assert.Multiple(() =>
        {
            Assert.That(first.Output, Does.Contain("archived rollout/20260822T101112.000Z").And.Contain("left out rollout/20260822T101113.000Z: ").And.Contain("1 archived, 0 were there, 1 left out"));
            Assert.That(again.Output, Does.Contain("0 archived, 1 were there, 1 left out"));
            Assert.That(again.Code, Is.Zero);
        });
    }

    /// <summary>As a campaign does that goes on after the suite was killed between a verdict and its archive.</summary>
    [Test]
    public async Task A_run_that_was_checked_earlier_can_still_be_uploaded()
    {
        await CommandLineRun.OfAsync("judge", _run.Root);
        File.Delete(new RunStore(_store).Archive);

        await ArchiveUpload.SendAsync(null, _run, [], TextWriter.Null, default);

        Assert.That((await CommandLineRun.OfAsync("archive", _store)).Output, Does.Contain("0 archived, 1 were there"));
    }

    [Test]
    public async Task An_unreachable_archive_fails_trends_with_a_single_line_error()
    {
        var run = await CommandLineRun.OfAsync("trends", "--archive", Away);

        Assert.That(run.Code, Is.EqualTo(255));
        Assert.That(run.Error.Trim().Split('\n'), Has.Length.EqualTo(1));
        Assert.That(run.Error, Does.Contain("127.0.0.1:1").And.Not.Contain("secret"));
    }

    [TestCase("trends", "--store", "no-such-store", "has no archive yet")]
    [TestCase("archive", "no-such-store", "holds no run")]
    [TestCase("serve", "--store", "no-such-store", "there is no store no-such-store")]
    [TestCase("serve", "--store", ".", "--port", "70000", "--port 70000 is out of range")]
    [TestCase(
        "judge", "no-such-run", "--archive", "mysql://ann:secret@db", "--archive: the archive address is not valid")]
    public async Task Bad_input_is_rejected_with_a_remedy_and_without_the_password(params string[] line)
    {
        var run = await CommandLineRun.OfAsync(line[..^1]);

        run.IsBadInput(line[^1]);
        Assert.That(run.Error, Does.Not.Contain("secret"));
    }
}
