using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Cli.Defects;
using Elastickv.Jepsen.Cli.Rollouts;
using Elastickv.Jepsen.Cli.Scenarios;
using Elastickv.Jepsen.Cli.Sensitivity;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>sensitivity</c>: shows that every planted defect is found by the checker that must find it, and that a sound node is not blamed.</summary>
internal static class SensitivityCommand
{
    private const string Summary = "Run the reference node with each of its planted defects in the scenario that shows it, and a sound one in every scenario, and print who found what. "
        + "Ends with 1 if a defect is missed too often or found by another checker, or if the sound node is blamed; with 2 if a scenario never came to a verdict on it. Runs that went as expected are removed from the store.";

    public static Command Create(ImmutableArray<Fault> faults, Signals signals)
    {
        var seeds = new Option<string>("--seeds") { Description = "The seeds of each row's runs, as \"1 2 3\".", DefaultValueFactory = _ => "1 2 3 4 5 6 7 8 9 10" };
        var shard = new Option<string?>("--shard") { Description = "Only this part of all rows, as 1/4." };
        var only = new Option<string?>("--only") { Description = "Only these defects: names, ids or scenarios, as \"stale-read H-01\"." };
        var report = new Option<string?>("--report") { Description = "Writes the matrix to this file, too." };
        var results = new Option<string?>("--results") { Description = "Keeps in this file what each run came to, and runs none again that it tells of: a matrix goes on where it ended, and those of several machines can be put together." };
        var defectsOnly = new Option<bool>("--defects-only") { Description = "Runs no sound node." };
        var recorded = new Option<bool>("--recorded") { Description = "Runs nothing: the matrix is that of what --results tells." };
        var cluster = new ClusterOptions();
        var command = new Command("sensitivity", Summary) { seeds, shard, only, defectsOnly, results, recorded, report };
        foreach (var option in cluster.All)
            command.Add(option);
        command.SetAction(async (parsed, stop) =>
        {
            var known = await NodeDefects.AskAsync(NodeBinary.Default, stop);
            var trials = new TrialChoice(parsed.GetRequiredValue(seeds), parsed.GetValue(shard), parsed.GetValue(only)) { DefectsOnly = parsed.GetValue(defectsOnly) }.Of(known);
            var driver = await cluster.FindDriverAsync(parsed, stop);
            var run = new SensitivityRun(known, trial => cluster.Read(parsed, driver, trial.Scenario.PlanOf(trial.Seed, trial.Defect?.PlantIn(ScenarioOptions.Usual) ?? ScenarioOptions.Usual), trial.Row), faults, signals);
            using var journal = parsed.GetValue(results) is { } path ? new Journal<TrialRecord>(path) : null;
            if (parsed.GetValue(recorded))
                trials = [.. trials.Where(trial => journal?.Entries.Any(record => record.Row == trial.Row && record.Seed == trial.Seed) == true)];
            return await run.RunAsync(trials, journal, parsed.GetValue(report), parsed.InvocationConfiguration.Output);
        });
        return command;
    }
}
