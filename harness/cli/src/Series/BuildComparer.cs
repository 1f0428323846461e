using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Cli.Archives;
using Elastickv.Jepsen.Cli.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Judging;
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
    private readonly Dictionary<(string Plan, string Build), QuietRuns> _launchers = [];
    private BaseResults? _stored;
    private string? _digest;

    public BuildComparer(BaseBuild against, ImmutableArray<Fault> faults, TextWriter output, Signals signals)
    {
        (_against, _faults, _output, _stop) = (against, faults, output, signals.Stop);
        _end = CancellationTokenSource.CreateLinkedTokenSource(signals.Stop);
        _end.CancelAfter(against.Budget);
        signals.Answer = _ => output.WriteLine(SeriesText.Stopping);
    }

    /// <summary>Adds runs until they decide, and stores each result in the folder of its plan's first run.</summary>
    /// <param name="group">Chooses the plan of each run.</param>
    /// <param name="plans">Its plans, at least one.</param>
    /// <returns>The result of each plan, as soon as it has one.</returns>
    public async IAsyncEnumerable<(string Id, BuildComparison Result)> CompareAsync(
        ComparisonGroup group, IReadOnlyList<PlanComparison> plans)
    {
        var defect = plans[0].Requests[0].Plan.Settings.Defect;
        var planted = defect is null ? "" : ", which runs without the planted defects";
        await _output.WriteLineAsync(PrintableText.Of($"comparing with {_against.Node.Node}{planted}"));
        var open = plans.ToList();
        while (group.Next() is { } next)
        {
            foreach (var plan in open.FindAll(plan => plan.Runs.IsDone))
            {
                open.Remove(plan);
                yield return (plan.Id, await ConcludeAsync(plan));
            }

            await TryRunAsync(plans.First(plan => plan.Runs == next));
        }

        foreach (var plan in open)
        {
            if (!plan.Runs.IsDone)
                plan.Runs.Interruption = "the comparison ended when another plan proved a regression";
            yield return (plan.Id, await ConcludeAsync(plan));
        }
    }

    public void Dispose() => _end.Dispose();

    private async Task<BuildComparison> ConcludeAsync(PlanComparison plan)
    {
        var comparison = plan.Runs.Conclude() with { Base = _against.Node.Node, BaseDigest = _digest };
        ComparisonFile.Write(plan.First.Folder, comparison);
        if (!_stop.IsCancellationRequested)
            await UpdateReportsAsync(plan.First, plan.Requests[0]);

        // The first run alone was selected for its causes, and measures no rate.
        foreach (var cause in comparison.Causes.Where(cause => cause is { Run: not null, Candidate.Runs: > 1 }))
        {
            new CauseRates(new RunFolder(cause.Run!), plan.Requests[0].Plan)
                .Add(cause.Signature, cause.Candidate.Shown, cause.Candidate.Runs);
        }

        return comparison;
    }

    private async Task UpdateReportsAsync(JudgedRun run, RolloutRequest request)
    {
        var stored = StoredRun.Load(run.Folder.Root, _faults) with { KnownIssues = request.KnownIssues.Issues };
        if (stored.IsPruned)
            return;
        RunJudge.WriteReports(stored, run.Verdict);
        await ArchiveUpload.SendAsync(request.Archive, stored, run.Verdict, _output, _stop);
    }

    private async Task TryRunAsync(PlanComparison plan)
    {
        var runs = plan.Runs;
        var (build, done) = runs.IsTurnOfBase ? ("base", runs.Base.Count) : ("candidate", runs.Candidate.Count);
        var request = plan.Requests[done % plan.Requests.Count];
        _launchers.TryAdd((plan.Id, build), new QuietRuns($"against-{build}", _faults) { Policy = plan.Policy });
        var launcher = _launchers[(plan.Id, build)];
        try
        {
            _end.Token.ThrowIfCancellationRequested();
            runs.Add(await SeriesText.ShowAsync(
                PrintableText.Of($"{(plan.Id.Length == 0 ? "" : $"{plan.Id}: ")}{build}, run {done + 1}"),
                () => runs.IsTurnOfBase
                    ? RunBaseAsync(launcher, _against.Repeat(request))
                    : launcher.RunAsync(request, _end.Token),
                _output));
        }
        catch (OperationCanceledException) when (_end.IsCancellationRequested)
        {
            runs.Interruption = _stop.IsCancellationRequested
                ? "the comparison was stopped"
                : "the budget ended before the comparison was decided (raise --against-budget)";
        }
        catch (Exception e) when (QuietRuns.IsUnusableBuild(e))
        {
            runs.Interruption = $"the {build} cannot run the plan: {ErrorLine.Of(e.Message)}";
        }
    }

    private async Task<RunSample> RunBaseAsync(QuietRuns launcher, RolloutRequest request)
    {
        _digest ??= await Subjects.DigestAsync(_against.Node, request.Engines.Values.FirstOrDefault(), _end.Token);
        _stored ??= new BaseResults(_digest ?? "missing");
        if (_stored.Take(request) is { } earlier)
        {
            await _output.WriteAsync("(stored result) ");
            return earlier;
        }

        var result = await launcher.RunAsync(request, _end.Token);
        _stored.Keep(request, result);
        return result;
    }
}
