using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Series;

/// <summary>Runs plans on the candidate and the base in turn. The budget begins when this is made.</summary>
internal sealed class BuildComparer : IDisposable
{
    private readonly BaseBuild _against;
    private readonly ImmutableArray<Fault> _faults;
    private readonly TextWriter _output;
    private readonly CancellationToken _stop;
    private readonly CancellationTokenSource _end;

    public BuildComparer(BaseBuild against, ImmutableArray<Fault> faults, TextWriter output, Signals signals)
    {
        (_against, _faults, _output, _stop) = (against, faults, output, signals.Stop);
        _end = CancellationTokenSource.CreateLinkedTokenSource(signals.Stop);
        _end.CancelAfter(against.Budget);
        signals.Answer = _ => output.WriteLine(SeriesText.Stopping);
    }

    /// <summary>Adds runs until they decide, and stores the result in the folder of the first.</summary>
    /// <param name="runs">With the candidate's first run.</param>
    /// <param name="requests">The candidate's runs, which are taken in rotation.</param>
    /// <param name="isTested">See <see cref="QuietRuns.IsTested"/>.</param>
    public async Task<BuildComparison> CompareAsync(
        PairedRuns runs, IReadOnlyList<RolloutRequest> requests, Func<RunVerdict, bool>? isTested)
    {
        string? digest = null, interruption = null;
        var planted = requests[0].Plan.Settings.Defect is null ? "" : ", which runs without the planted defects";
        await _output.WriteLineAsync(PrintableText.Of($"comparing with {_against.Node.Node}{planted}"));
        try
        {
            digest = await Subjects.DigestAsync(_against.Node, requests[0].Engines.Values.FirstOrDefault(), _end.Token);
            await RunAsync(runs, requests, new BaseResults(digest ?? "missing"), isTested);
        }
        catch (OperationCanceledException) when (_end.IsCancellationRequested)
        {
            interruption = _stop.IsCancellationRequested
                ? "the comparison was stopped"
                : "the budget ended before the comparison was decided (raise --against-budget)";
        }
        catch (Exception e) when (QuietRuns.IsUnusableBuild(e))
        {
            var build = digest is null || runs.IsTurnOfBase ? "base" : "candidate";
            interruption = $"the {build} cannot run the plan: {ErrorLine.Of(e.Message)}";
        }

        var comparison = runs.Conclude(interruption) with { Base = _against.Node.Node, BaseDigest = digest };
        ComparisonFile.Write(new RunFolder(runs.Candidate[0].Folder!), comparison);
        foreach (var cause in comparison.Causes.Where(cause => cause.Run is not null))
        {
            new CauseRates(new RunFolder(cause.Run!), requests[0].Plan)
                .Add(cause.Signature, cause.Candidate.Shown, cause.Candidate.Runs);
        }

        return comparison;
    }

    public void Dispose() => _end.Dispose();

    private async Task RunAsync(
        PairedRuns runs, IReadOnlyList<RolloutRequest> requests, BaseResults stored, Func<RunVerdict, bool>? isTested)
    {
        var candidate = new QuietRuns("against-candidate", _faults) { IsTested = isTested };
        var other = new QuietRuns("against-base", _faults);
        while (!runs.IsDone)
        {
            _end.Token.ThrowIfCancellationRequested();
            var request = requests[runs.Base.Count % requests.Count];
            var label = $"pair {runs.Base.Count + 1}, {(runs.IsTurnOfBase ? "base" : "candidate")}";
            runs.Add(await SeriesText.ShowAsync(
                label,
                () => runs.IsTurnOfBase
                    ? RunBaseAsync(_against.Repeat(request))
                    : candidate.RunAsync(request, _end.Token),
                _output));
        }

        async Task<RunSample> RunBaseAsync(RolloutRequest request)
        {
            if (stored.Take(request) is { } earlier)
            {
                await _output.WriteAsync("(stored result) ");
                return earlier;
            }

            var result = await other.RunAsync(request, _end.Token);
            stored.Keep(request, result);
            return result;
        }
    }
}
