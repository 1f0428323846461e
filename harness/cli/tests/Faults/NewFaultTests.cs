using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Plans.Generation;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Runs;
using Elastickv.Jepsen.Harness.Runs.Execution;
using Elastickv.Jepsen.Harness.Runs.Logs;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Elastickv.Jepsen.Harness.Tests.Plans;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Faults;

/// <summary>What it takes to add a fault: one file and one line in the catalogue.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[Category("Slow")]
internal sealed class NewFaultTests : IDisposable
{
    private static readonly ImmutableArray<Fault> Catalogue = [.. FaultCatalogue.All, new Hiccup(), new Nap()];

    private readonly RunFolder _run = new(Directory.CreateTempSubdirectory("jepsen-cli-").FullName);

    public void Dispose() => Directory.Delete(_run.Root, recursive: true);

    [Test]
    public async Task A_new_fault_is_listed_by_the_faults_command() => Assert.That(await PrintAsync("faults"), Does.Contain("hiccup"));

    [Test]
    public async Task A_new_fault_is_accepted_by_name_and_listed_in_the_unknown_fault_error()
    {
        await using var error = new StringWriter();
        await CommandLine.RunAsync(["rollout", "--faults", "hiccup,earthquake"], TextWriter.Null, error, Catalogue);

        Assert.That(error.ToString(), Does.Match("earthquake is unknown.*hiccup"));
    }

    [Test]
    public async Task A_new_fault_is_planned_injected_and_reported()
    {
        var summary = await RunAsync(MachineAbilities.OfContainers);

        Assert.That(summary, Does.Match(@"(?m)^Faults\n  hiccup \d+\n").And.Match(@"hiccup +n\d +it stopped; swallowed"));
    }

    [Test]
    public async Task A_description_and_two_actions_make_a_fault_that_is_planned_and_injected()
    {
        var summary = await RunAsync(MachineAbilities.OfProcesses, "nap");

        Assert.That(summary, Does.Match(@"nap +n\d .*woke up"));
    }

    [Test]
    public async Task An_unavailable_new_fault_is_noted_in_the_summary_and_coverage()
    {
        var summary = await RunAsync(MachineAbilities.OfProcesses);

        Assert.That(summary, Does.Match(@"skipped \d+×: hiccup: nothing to swallow; drink water").And.Match(@"coverage .*hiccup-unavailable \d+"));
    }

    /// <summary>Makes a random plan, runs it on a cluster in memory, and judges what was stored. Returns what was printed.</summary>
    private async Task<string> RunAsync(MachineAbilities machine, string fault = "hiccup")
    {
        var settings = PlanSample.Settings with { Faults = [fault], TimeLimit = TimeSpan.FromSeconds(20) };
        var plan = PlanGenerator.Generate(5, settings, Catalogue);
        PlanFile.Write(plan, _run.Plan);
        await File.WriteAllBytesAsync(_run.Kek, new byte[32]);
        var cluster = new MemoryCluster { Machine = machine };
        using (var history = HistoryWriter.Create(_run.History))
        using (var timeline = TimelineWriter.Create(_run.Timeline))
        {
            await new Runner(new RunSetup
            {
                Plan = plan,
                Cluster = cluster,
                Control = new MemoryControl(cluster),
                Workload = new MemoryWorkload(cluster),
                Clock = new RunClock(new FastTime(20)),
                WriteHistory = history.Append,
                WriteTimeline = timeline.Append,
            }).RunAsync(Interruption.None);
        }

        return await PrintAsync("judge", _run.Root, "--verbose");
    }

    private static async Task<string> PrintAsync(params string[] args)
    {
        await using var output = new StringWriter();
        await using var error = new StringWriter();
        await CommandLine.RunAsync(args, output, error, Catalogue);
        return $"{output}{error}";
    }
}
