using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Launch.Defects;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Tools.Sensitivity;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary>
/// <c>sensitivity</c>: verifies that the expected checker detects each planted defect, with no false positives on a
/// correct node.
/// </summary>
internal static class SensitivityCommand
{
    private const string Summary =
        "Measure how reliably the suite detects bugs: run the reference node with each planted defect in that defect's "
        + "scenario, and without defects in every scenario. "
        + "Exits with 1 if the expected checker misses a defect too often or the correct node gets an invalid verdict, "
        + "and with 2 if all of a scenario's runs on the correct node are unknown. Runs that went as expected are "
        + "deleted from the store. With --accept-known, a defect that a known issue hides or excuses is missed.";

    public static Command Create(ImmutableArray<Fault> faults, Signals signals)
    {
        var seeds = new Option<string>("--seeds")
        {
            Description = "Seeds to run for each defect and scenario, for example \"1 2 3\".",
            DefaultValueFactory = _ => "1 2 3 4 5 6 7 8 9 10",
        };
        var shard = new Option<string?>("--shard")
        {
            Description = "Run only one shard of the defects and scenarios, for example 1/4.",
        };
        var only = new Option<string?>("--only")
        {
            Description = "Run only these defects, given by name, id or scenario, for example \"stale-read H-01\". "
                + "The word promises selects the defect of each promise.",
        };
        var report = new Option<string?>("--report")
        {
            Description = "Also write the results table to this Markdown file.",
        };
        var results = new Option<string?>("--results")
        {
            Description =
                "Append each run's result to this file and skip the runs already in it. Use it to resume, or "
                + "concatenate the files of several machines to merge them.",
        };
        var defectsOnly = new Option<bool>("--defects-only") { Description = "Skip the runs without a defect." };
        var recorded = new Option<bool>("--recorded")
        {
            Description = "Run nothing; report only the results already in --results.",
        };
        var cluster = new ClusterOptions();
        var command = new Command("sensitivity", Summary) { seeds, shard, only, defectsOnly, results, recorded, report };
        foreach (var option in cluster.All)
            command.Add(option);
        command.SetAction(async (parsed, stop) =>
        {
            ActiveTrial.Current.Journal.ExpectsHarm = true;
            var known = await NodeDefects.ListAsync(NodeBinary.Default, stop);
            var trials = new TrialChoice(parsed.GetRequiredValue(seeds), parsed.GetValue(shard), parsed.GetValue(only)) { DefectsOnly = parsed.GetValue(defectsOnly) }.Of(known);
            var driver = await cluster.FindDriverAsync(parsed, stop);
            var run = new SensitivityRun(known, PrepareAsync, faults, signals);
            using var journal = parsed.GetValue(results) is { } path ? new Journal<TrialRecord>(path) : null;
            if (parsed.GetValue(recorded))
                trials = [.. trials.Where(trial => journal?.Entries.Any(record => record.Row == trial.Row && record.Seed == trial.Seed) == true)];
            return await run.RunAsync(trials, journal, parsed.GetValue(report), parsed.InvocationConfiguration.Output);

            async Task<RolloutRequest> PrepareAsync(Trial trial)
            {
                var scenario = trial.Scenario;
                var nodes = trial.Defect?.PlantIn(ScenarioSetup.Usual) ?? ScenarioSetup.Usual;
                var draft = scenario.PlanOf(trial.Seed, nodes);
                var (list, avoid) = await cluster.ConfirmAsync(
                    parsed, driver, nodes, scenario.Name, one => AvoidanceForecast.Concerns(one, draft),
                    startsNodes: true, signals.Stop);
                var plan = scenario.PlanOf(trial.Seed, nodes with { Avoid = avoid });
                return cluster.Read(parsed, driver, plan, trial.Row) with { KnownIssues = list };
            }
        });
        return command;
    }
}
