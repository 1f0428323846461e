using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Jobs.Series;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Scheduling;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary>
/// Carries out <c>rollout</c> and <c>scenario</c>: one run, repeats, a comparison or a bisection step.
/// </summary>
internal sealed class SeriesSession(ParseResult parsed, ImmutableArray<Fault> faults, Signals signals)
{
    private readonly TextWriter _output = parsed.InvocationConfiguration.Output;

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
                { Runs: [var only] } => only.KnownIssues.Policy.Decide((await LaunchAsync(only)).Verdict).ExitCode,
                _ => ExitCode.Of(await RepeatAsync(series)),
            };
        }
        catch (OperationCanceledException) when (options.Bisects(parsed) && signals.Stop.IsCancellationRequested)
        {
            return Bisection.Interrupted;
        }
    }

    /// <summary>
    /// Returns a replay request for the originally failing build, or null if it is gone or a bisection step overwrote
    /// it.
    /// </summary>
    private async Task<RolloutRequest?> FindBadBuildAsync(RolloutRequest step)
    {
        try
        {
            return step.Recorded is { Digest: { } digest } bad && bad.Driver == step.Subject.Driver
                && await Subjects.DigestAsync(bad, step.Engines.Values.FirstOrDefault(), signals.Stop) == digest
                ? step with { Subject = step.Subject with { Node = bad.Node, IsNamed = bad.IsNamed, Commit = bad.Commit } }
                : null;
        }
        catch (Exception e) when (QuietRuns.IsUnusableBuild(e))
        {
            return null;
        }
    }

    private async Task<int> BisectAsync(SeriesRequest series)
    {
        if (!series.HasFixedLength)
            series = series with { OnBadBuild = await FindBadBuildAsync(series.Runs[0]) };
        var quiet = new QuietRuns("bisect", faults);
        signals.OnSignal = _ => _output.WriteLine(SeriesText.Stopping);
        return await Bisection.RunAsync(series, request => quiet.RunAsync(request, signals.Stop), _output);
    }

    private async Task<Verdict> RepeatAsync(SeriesRequest series)
    {
        var runs = new List<RunSample>();
        try
        {
            foreach (var request in series.Runs.TakeWhile(_ => !signals.Stop.IsCancellationRequested))
            {
                _output.WriteLine($"repeat {runs.Count + 1} of {series.Runs.Count}");
                runs.Add(RunSample.Of(await LaunchAsync(request), request.KnownIssues.Policy));
                _output.WriteLine();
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
        await JobSummary.AppendAsync($"\n## All repeats: {VerdictName.Of(verdict)}\n", _output);
        if (runs.Find(run => run.Verdict == Verdict.Invalid) is { } invalid)
            Print([$"First invalid run: {invalid.Folder}"]);
        Print([$"Tested: {Provenance.Name(series.Runs[0].Subject)}"]);
        Print(SeriesText.Summarize(runs, series.Sought, verdict));
        return verdict;
    }

    private async Task<Verdict> CompareAsync(SeriesRequest series, BaseBuild against)
    {
        var began = TimeProvider.System.GetTimestamp();
        var first = await LaunchAsync(series.Runs[0]);
        var seconds = TimeProvider.System.GetElapsedTime(began).TotalSeconds;
        signals.OnSignal = _ => _output.WriteLine(SeriesText.Stopping);
        using var queue = MachineQueue.Open(Timeout.InfiniteTimeSpan, series.Runs[0].Store, _output, signals.Stop);
        var verdict = series.Runs.Count == 1 && first.Verdict.Verdict != Verdict.Invalid
            ? series.Runs[0].KnownIssues.Policy.Decide(first.Verdict).Verdict
            : await CompareCausesAsync(series, against, (first, seconds), queue);
        if (verdict == Verdict.Invalid)
            return verdict;
        if (series.Runs[0].KnownIssues.Trials is BugTrials trials)
            await trials.RepeatDisturbedAsync(against.Repeat, queue, signals.Stop);
        var sight = await new BaseSurvey(against, faults, queue, _output)
            .AskAsync([(series.Runs[0], first.Verdict)], series.Waivers, signals.Stop);
        if (sight.FindBlinded([(first.Verdict, first.Folder.Root)], series.Waivers) is not { } blinded)
            return verdict;
        await JobSummary.AppendAsync($"\n## Against the base: unknown\n\n{blinded.Text}\n", _output);
        Print(["", .. blinded.ListDetails(), .. blinded.Next!.Lines, .. VerdictLine.List("UNKNOWN", blinded.Text, "")]);
        return Verdict.Unknown;
    }

    private async Task<Verdict> CompareCausesAsync(
        SeriesRequest series, BaseBuild against, (JudgedRun Run, double Seconds) made, WorkQueue queue)
    {
        _output.WriteLine();
        var ((first, seconds), policy) = (made, series.Runs[0].KnownIssues.Policy);
        var group = new ComparisonGroup(shares: 1);
        var runs = group.Begin(RunSample.Of(first, policy), seconds, series.Runs.Count, series.Sought);
        using var comparer = new BuildComparer(against, faults, queue, _output, signals.Stop)
        {
            // Two clusters cannot share fixed ports.
            Jobs = series.Runs[0] is { BasePort: null, Engines.Count: 0 } ? 2 : 1,
        };
        var (_, comparison) = await comparer.CompareAsync(group, [new PlanComparison(first, runs, series.Runs, policy)])
            .SingleAsync(CancellationToken.None);
        series.RecordRate(runs.Candidate);

        var verdict = policy.Decide(first.Verdict, comparison.Result).Verdict;
        await JobSummary.AppendAsync($"\n## Against the base: {VerdictName.Of(verdict)}\n", _output);
        Print(["", $"Against {against.Node.Node}:", .. SeriesText.List(comparison)]);
        Print(series.Runs.Count == 1
            ? SeriesText.Conclude(verdict, comparison.Reason)
            : SeriesText.Summarize(runs.Candidate, series.Sought, verdict, $"{comparison.Reason}; "));
        return verdict;
    }

    private Task<JudgedRun> LaunchAsync(RolloutRequest request) =>
        new RunLauncher(faults).ShowAsync(request, _output, signals);

    private void Print(IEnumerable<string> lines)
    {
        foreach (var line in lines)
            _output.WriteLine(PrintableText.Of(line));
    }
}
