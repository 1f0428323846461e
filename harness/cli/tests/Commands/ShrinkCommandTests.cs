using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Scenarios;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
public sealed class ShrinkCommandTests : IDisposable
{
    private readonly RunFolder _run = new(Directory.CreateTempSubdirectory("jepsen-cli-").FullName);

    public void Dispose() => Directory.Delete(_run.Root, recursive: true);

    [Test]
    public async Task A_folder_without_a_verdict_is_bad_input() => (await CommandLineRun.OfAsync("shrink", _run.Root)).IsBadInput("holds no judged run");

    [Test]
    public async Task A_valid_run_has_nothing_to_look_for()
    {
        Store(Verdict.Valid);

        (await CommandLineRun.OfAsync("shrink", _run.Root)).IsBadInput("is valid");
    }

    [Test]
    public async Task A_cause_that_did_not_show_is_bad_input_with_those_that_did()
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

    private void Store(Verdict verdict)
    {
        PlanFile.Write(ScenarioCatalogue.All[0].PlanOf(7, ScenarioOptions.Usual), _run.Plan);
        var finding = new Finding("lost-write", "gone");
        using var file = File.Create(_run.Verdict);
        VerdictFile.Write(
            new RunVerdict([new CheckResult("durable", verdict, [finding], ImmutableSortedDictionary<string, long>.Empty)]) { Causes = [new Cause("write-lost", "a write is lost", finding, 1)] }, file);
    }
}
