using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Jobs.Series;
using Elastickv.Jepsen.Cli.Launch.Defects;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Tools.Sensitivity;

/// <summary>
/// Runs the sensitivity trials in sequence and prints the results. Ctrl-C stops the current trial and reports the
/// finished ones.
/// </summary>
/// <param name="known">All defects, most severe first.</param>
internal sealed class SensitivityRun(
    ImmutableArray<PlantedDefect> known, Func<Trial, Task<RolloutRequest>> prepare, ImmutableArray<Fault> faults,
    Signals signals)
{
    /// <param name="results">The journal of finished trials, which are not rerun; null for none.</param>
    /// <param name="report">The path of a Markdown report; null for none.</param>
    /// <returns>0 on success, 1 for a missed defect or false positive, 2 if interrupted or inconclusive.</returns>
    public async Task<int> RunAsync(ImmutableArray<Trial> trials, Journal<TrialRecord>? results, string? report, TextWriter output)
    {
        var records = (results?.Entries ?? []).GroupBy(record => (record.Row, record.Seed)).ToDictionary(same => same.Key, same => same.Last());
        var outcomes = new List<TrialOutcome>();
        signals.OnSignal = _ => output.WriteLine(SeriesText.Stopping);
        foreach (var trial in trials)
        {
            if (records.TryGetValue((trial.Row, trial.Seed), out var record))
            {
                outcomes.Add(record.OutcomeOf(trial));
                continue;
            }

            // The trials of listed bugs print lines of their own, so they come first.
            var request = await prepare(trial);
            output.Write(
                $"{outcomes.Count + 1,4} of {trials.Length}  {trial.Row} in {trial.Scenario.Name}, "
                + $"seed {trial.Seed}: ");
            await output.FlushAsync();
            var outcome = await TrialRun.RunAsync(trial, request, new RunLauncher(faults), signals.Stop);
            if (outcome is null)
                break;
            outcomes.Add(outcome);
            records[(trial.Row, trial.Seed)] = TrialRecord.Of(outcome, Subjects.SuiteVersion);
            results?.Append(records[(trial.Row, trial.Seed)]);
            output.WriteLine($"{outcome}");
        }

        var matrix = new Matrix(known, outcomes);
        matrix.Write(output);
        // Scripts match the start of these three lines.
        if (matrix.Missed.Length > 0)
            output.WriteLine($"\nmissed: {matrix.Missed}");
        if (matrix.FalsePositives.Length > 0)
            output.WriteLine($"\nblamed in: {matrix.FalsePositives}\n(invalid although no defect was planted)");
        if (matrix.Undecided.Length > 0)
            output.WriteLine($"\nundecided in: {matrix.Undecided}\n(every run there was unknown)");
        if (trials.IsEmpty)
            output.WriteLine("No runs were selected, so nothing was measured.");
        else if (report is not null)
            Write(matrix, outcomes, report);
        if (outcomes.Count < trials.Length)
            return ExitCode.Unknown;
        return !matrix.Holds ? ExitCode.Invalid : matrix.IsDecided ? ExitCode.Valid : ExitCode.Unknown;
    }

    private void Write(Matrix matrix, List<TrialOutcome> outcomes, string report)
    {
        var seeds = outcomes.Select(outcome => outcome.Trial.Seed).Distinct().Order().ToList();
        using var file = new StreamWriter(report);
        file.WriteLine("# Sensitivity");
        file.WriteLine();
        file.WriteLine($"Measured by `elastickv-jepsen sensitivity` on {Environment.ProcessorCount} cores.");
        file.WriteLine($"Runs: {outcomes.Count}. Seeds: {string.Join(", ", seeds)}.");
        file.WriteLine("To reproduce a row, run `elastickv-jepsen scenario NAME` with the name in its first column.");
        matrix.Write(file);
        var left = known.Where(defect => !outcomes.Exists(outcome => outcome.Trial.Defect == defect)).Select(defect => defect.Name).ToList();
        if (left.Count > 0)
            file.WriteLine($"\nNot run: {string.Join(", ", left)}.");
    }
}
