using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Jobs.Series;
using Elastickv.Jepsen.Cli.Launch.Defects;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Tools.Sensitivity;

/// <summary>Runs one trial after the other, says how each ended, and then the matrix. Ctrl-C ends the trial under way and leaves the matrix of those before it.</summary>
/// <param name="known">All defects, the gravest first.</param>
/// <param name="requestOf">The run that a trial needs.</param>
/// <param name="faults">Everything that can go wrong.</param>
/// <param name="signals">Who asks it to end.</param>
internal sealed class SensitivityRun(ImmutableArray<PlantedDefect> known, Func<Trial, RolloutRequest> requestOf, ImmutableArray<Fault> faults, Signals signals)
{
    /// <param name="trials">Every run of the matrix.</param>
    /// <param name="results">Keeps what each came to, and has what some came to already; null to keep nothing.</param>
    /// <param name="report">Takes the matrix, too; null for none.</param>
    /// <param name="output">Told how it goes.</param>
    /// <returns>The exit code: 0 if everything is as it must be, 1 if not, 2 if it was ended before or a row says nothing.</returns>
    public async Task<int> RunAsync(ImmutableArray<Trial> trials, Journal<TrialRecord>? results, string? report, TextWriter output)
    {
        var records = (results?.Entries ?? []).GroupBy(record => (record.Row, record.Seed)).ToDictionary(same => same.Key, same => same.Last());
        var outcomes = new List<TrialOutcome>();
        signals.Answer = _ => output.WriteLine(SeriesText.Stopping);
        foreach (var trial in trials)
        {
            if (records.TryGetValue((trial.Row, trial.Seed), out var record))
            {
                outcomes.Add(record.OutcomeOf(trial));
                continue;
            }

            await output.WriteAsync($"{outcomes.Count + 1,4} of {trials.Length}  {trial.Row} in {trial.Scenario.Name}, seed {trial.Seed}: ");
            await output.FlushAsync();
            var outcome = await TrialRun.RunAsync(trial, requestOf(trial), new RunLauncher(faults), signals.Stop);
            if (outcome is null)
                break;
            outcomes.Add(outcome);
            records[(trial.Row, trial.Seed)] = TrialRecord.Of(outcome, Subjects.SuiteVersion);
            results?.Append(records[(trial.Row, trial.Seed)]);
            await output.WriteLineAsync($"{outcome}");
        }

        var matrix = new Matrix(known, outcomes);
        matrix.Write(output);
        // Scripts match the start of these three lines.
        if (matrix.Missed.Length > 0)
            await output.WriteLineAsync($"\nmissed: {matrix.Missed}");
        if (matrix.Blamed.Length > 0)
            await output.WriteLineAsync($"\nblamed in: {matrix.Blamed}\n(invalid although no defect was planted)");
        if (matrix.Undecided.Length > 0)
            await output.WriteLineAsync($"\nundecided in: {matrix.Undecided}\n(every run there was unknown)");
        if (trials.IsEmpty)
            await output.WriteLineAsync("No runs were selected, so nothing was measured.");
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
