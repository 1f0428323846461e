using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>Tests one build for <c>git bisect run</c>. Git treats exit codes 1 to 127, except 125, as "bad".</summary>
internal static class Bisection
{
    public const int Skip = 125;

    /// <summary>The exit code that aborts the bisection: the shell's code for Ctrl-C.</summary>
    public const int Interrupted = 130;

    /// <summary>
    /// Bisection skips a build once this many more runs have missed the bug's trigger than reached it.
    /// </summary>
    private const int MaxExcessMisses = 3;

    /// <summary>
    /// Measuring a bug's reproduction rate stops after <c>TargetReproductions</c> reproductions or
    /// <c>MaxMeasuredRuns</c> runs.
    /// </summary>
    private const int TargetReproductions = 3, MaxMeasuredRuns = 30;

    public static async Task<int> RunAsync(
        SeriesRequest series, Func<RolloutRequest, Task<RunSample>> run, TextWriter output)
    {
        ActiveTrial.Current.Journal.ExpectsHarm = true;
        var sought = series.Sought ?? SoughtCause.Any;
        var rate = series.Rates?.Read(sought.Name) ?? default;
        var needed = CountNeeded();
        output.WriteLine(PrintableText.Of($"looking for {sought.Name}"));
        await AnnounceAsync();
        var runs = new List<RunSample>();
        try
        {
            for (var clean = 0; clean < needed; clean = runs.Count(sought.Counts))
            {
                if (runs.Count - clean >= clean + MaxExcessMisses)
                    return await EndAsync(Skip, $"SKIP: runs do not reach {sought.FindMissing(runs[^1]).First()}");
                var request = series.Runs[runs.Count % series.Runs.Count];
                runs.Add(await SeriesText.ShowAsync($"run {runs.Count + 1}", () => run(request), output));
                if (!sought.IsShownBy(runs[^1]))
                {
                    if (runs.Count == 1 && series is { HasFixedLength: false, OnBadBuild: { } bad })
                        await MeasureAsync(bad);
                    continue;
                }

                series.RecordRate(runs);
                return await EndAsync(ExitCode.Invalid, $"BAD: shown by run {runs.Count} {runs[^1].Folder}".TrimEnd());
            }
        }
        catch (Exception e) when (QuietRuns.IsUnusableBuild(e))
        {
            return await EndAsync(Skip, $"SKIP: {ErrorLine.Of(e.Message)}");
        }

        return rate.Shown == 0 && !series.HasFixedLength
            ? await EndAsync(Skip, $"SKIP: {runs.Count} clean runs prove nothing while the rate is unknown. "
                + "Replay the failed run's plan with --repeat on a bad build first, or give each step --repeat.")
            : await EndAsync(ExitCode.Valid, $"GOOD: shown by {sought.Count(runs)} runs that reached its trigger");

        int CountNeeded() => series.HasFixedLength
            ? series.Runs.Count
            : Math.Min(Statistics.MaxRepeats, Statistics.RunsNeeded(rate.Shown, rate.Shown == 0 ? 0 : rate.Runs));

        Task AnnounceAsync() => output.WriteLineAsync(
            $"its rate is {(rate.Runs == 0 ? "not measured" : rate.ToString())}; clean runs needed: {needed}");

        async Task MeasureAsync(RolloutRequest bad)
        {
            var count = 0;
            for (var left = MaxMeasuredRuns - rate.Runs; count < left && rate.Shown < TargetReproductions; count++)
            {
                var label = $"measuring the rate on the build that failed, run {count + 1}";
                var one = sought.Count([await SeriesText.ShowAsync(label, () => run(bad), output)]);
                series.Rates?.Add(sought.Name, one.Shown, one.Runs);
                rate = rate with { Shown = rate.Shown + one.Shown, Runs = rate.Runs + one.Runs };
            }

            needed = CountNeeded();
            if (count > 0)
                await AnnounceAsync();
        }

        async Task<int> EndAsync(int code, string line)
        {
            output.WriteLine(PrintableText.Of(line));
            return code;
        }
    }
}
