using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Cli.Series;

/// <summary>
/// Carries out <c>rollout</c> and <c>scenario</c>: one run, repeats, a comparison or a bisection step.
/// </summary>
internal sealed class SeriesSession(ParseResult parsed, ImmutableArray<Fault> faults, Signals signals)
{
    private readonly TextWriter _output = parsed.InvocationConfiguration.Output;

    /// <param name="options">The options of the series.</param>
    /// <param name="plan">Makes one request for each repeat.</param>
    public async Task<int> RunAsync(SeriesOptions options, Func<Task<IReadOnlyList<RolloutRequest>>> plan)
    {
        try
        {
            var series = options.Read(parsed, await plan());
            return series switch
            {
                _ when options.Bisects(parsed) => await BisectAsync(series),
                { Against: { } against } => ExitCode.Of(await CompareAsync(series, against)),
                { Runs: [var only] } => only.KnownIssues.Policy
                    .Decide((await RolloutRun.RunAsync(only, faults, _output, signals)).Verdict).ExitCode,
                _ => ExitCode.Of(await RepeatAsync(series)),
            };
        }
        catch (OperationCanceledException) when (options.Bisects(parsed) && signals.Stop.IsCancellationRequested)
        {
            return Bisection.Interrupted;
        }
    }

    private Task<int> BisectAsync(SeriesRequest series)
    {
        var quiet = new QuietRuns("bisect", faults);
        signals.Answer = _ => _output.WriteLine(SeriesText.Stopping);
        return Bisection.RunAsync(series, request => quiet.RunAsync(request, signals.Stop), _output);
    }

    private async Task<Verdict> RepeatAsync(SeriesRequest series)
    {
        var runs = new List<RunSample>();
        try
        {
            foreach (var request in series.Runs.TakeWhile(_ => !signals.Stop.IsCancellationRequested))
            {
                await _output.WriteLineAsync($"repeat {runs.Count + 1} of {series.Runs.Count}");
                runs.Add(await RunAloudAsync(request));
                await _output.WriteLineAsync();
            }
        }
        catch (OperationCanceledException) when (signals.Stop.IsCancellationRequested)
        {
            // The finished runs are still summed up.
        }

        series.RecordRate(runs);
        var isCutShort = runs.Count < series.Runs.Count && !(series.Runs[0].Keep && runs.Count > 0);
        var verdict = runs.Select(run => run.Verdict)
            .Append(isCutShort || series.Sought?.Count(runs).Runs == 0 ? Verdict.Unknown : Verdict.Valid)
            .Max();
        if (runs.Find(run => run.Verdict == Verdict.Invalid) is { } invalid)
            await PrintAsync([$"First invalid run: {invalid.Folder}"]);
        await PrintAsync(SeriesText.Summarize(runs, series.Sought, SeriesText.Heading(verdict)));
        return verdict;
    }

    private async Task<Verdict> CompareAsync(SeriesRequest series, BaseBuild against)
    {
        var first = await RunAloudAsync(series.Runs[0]);
        if (series.Runs.Count == 1 && first.Verdict != Verdict.Invalid)
            return first.Verdict;

        await _output.WriteLineAsync();
        var runs = new PairedRuns(series.Runs.Count, series.Sought);
        runs.Add(first);
        using var comparer = new BuildComparer(against, faults, _output, signals);
        var comparison = await comparer.CompareAsync(runs, series.Runs, isTested: null);
        series.RecordRate(runs.Candidate);

        var heading = $"{SeriesText.Heading(comparison.Verdict)} {comparison.Reason}";
        await PrintAsync(["", $"Against {against.Node.Node}:", .. SeriesText.List(comparison)]);
        await PrintAsync(
            series.Runs.Count == 1 ? [heading] : SeriesText.Summarize(runs.Candidate, series.Sought, $"{heading};"));
        return comparison.Verdict;
    }

    private async Task<RunSample> RunAloudAsync(RolloutRequest request) =>
        RunSample.Read((await RolloutRun.RunAsync(request, faults, _output, signals)).Folder, request.KnownIssues);

    private async Task PrintAsync(IEnumerable<string> lines)
    {
        foreach (var line in lines)
            await _output.WriteLineAsync(PrintableText.Of(line));
    }
}
