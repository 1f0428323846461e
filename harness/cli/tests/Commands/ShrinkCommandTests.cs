using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class ShrinkCommandTests : IDisposable
{
    private readonly RunFolder _run = new(Directory.CreateTempSubdirectory("jepsen-cli-").FullName);

    public void Dispose() => Directory.Delete(_run.Root, recursive: true);

    [Test]
    public async Task A_folder_without_a_verdict_is_bad_input() => (await CommandLineRun.OfAsync("shrink", _run.Root)).IsBadInput("holds no judged run");

    [Test]
    public async Task Shrinking_a_valid_run_is_bad_input()
    {
        Store(Verdict.Valid);

        (await CommandLineRun.OfAsync("shrink", _run.Root)).IsBadInput("is valid");
    }

    [Test]
    public async Task An_unknown_cause_is_rejected_with_the_causes_of_the_run()
    {
        Store(Verdict.Invalid);

        (await CommandLineRun.OfAsync("shrink", _run.Root, "--cause", "earthquake")).IsBadInput("the run shows only write-lost");
    }

    [Test]
    public async Task An_existing_file_is_not_overwritten_with_a_scenario()
    {
        Store(Verdict.Invalid);

        (await CommandLineRun.OfAsync("shrink", _run.Root, "--save-scenario", _run.Plan)).IsBadInput("the file exists");
    }

    [Test]
    public async Task Only_causes_that_share_a_failure_mode_get_distinct_journal_names()
    {
        var one = new Cause("cleartext", "a value leaks", new Finding("canary-leak", "found"), 1);
        Store(Verdict.Invalid, one with { Signature = "cleartext: store" }, one with { Signature = "cleartext: log" });

        var (store, log) = (await FindJournalAsync("cleartext: store"), await FindJournalAsync("cleartext: log"));

        Assert.That(store, Is.Not.EqualTo(log));
        Assert.That(await FindJournalAsync("cleartext"), Is.EqualTo(store));
        Assert.That(await FindJournalAsync("write-lost"), Is.EqualTo("shrink-write-lost-process.jsonl"));
    }

    [TestCase("sha256:1111111111111111", "shrink-write-lost-process.jsonl")]
    [TestCase("sha256:2222222222222222", "shrink-write-lost-process-222222222222.jsonl")]
    public async Task Another_build_of_the_same_name_has_its_own_journal(string digest, string expected)
    {
        Store(Verdict.Invalid);
        var recorded = new RunSubject("process", "elastickv") { Digest = "sha256:1111111111111111" };
        using (var timeline = TimelineWriter.Create(_run.Timeline))
            timeline.Append(RunEvent.Of(0, RunEventKind.Note, RunNote.Node, [], recorded));

        Assert.That(await FindJournalAsync("write-lost", digest), Is.EqualTo(expected));
    }

    private async Task<string> FindJournalAsync(string cause, string? digest = null)
    {
        var options = new ShrinkOptions(FaultCatalogue.All);
        var command = new Command("shrink") { options.Argument };
        foreach (var option in options.All)
            command.Add(option);
        var parsed = command.Parse([_run.Root, "--cause", cause, "--driver", "process"]);
        return Path.GetFileName((await options.ReadAsync(parsed, CancellationToken.None)).FindJournal(digest));
    }

    private void Store(Verdict verdict, params Cause[] others)
    {
        PlanFile.Write(ScenarioCatalogue.All[0].PlanOf(7, ScenarioSetup.Usual), _run.Plan);
        var finding = new Finding("lost-write", "gone");
        using var file = File.Create(_run.Verdict);
        VerdictFile.Write(
            new RunVerdict([new CheckResult("durable", verdict, [finding], ImmutableSortedDictionary<string, long>.Empty)])
            {
                Causes = [new Cause("write-lost", "a write is lost", finding, 1), .. others],
            },
            file);
    }
}
