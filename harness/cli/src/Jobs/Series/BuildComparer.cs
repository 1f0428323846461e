using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.Archives;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Scheduling;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>
/// Reruns plans on the candidate and base builds to detect regressions. The time budget starts at construction.
/// </summary>
/// <remarks>
/// <see cref="ComparisonGroup"/> schedules the runs, <see cref="PairedRuns"/> collects them per plan, and
/// <see cref="Rule"/> tests each cause for significance. <see cref="BaseResults"/> caches the base's runs.
/// </remarks>
internal sealed class BuildComparer : IDisposable
{
    private readonly BaseBuild _against;
    private readonly ImmutableArray<Fault> _faults;
    private readonly TextWriter _output;
    private readonly WorkQueue _queue;
    private readonly CancellationToken _stop;
    private readonly CancellationTokenSource _end;
    private readonly Dictionary<(string Plan, string Build), QuietRuns> _launchers = [];
    private readonly Dictionary<ComparisonTurn, RunInProgress> _running = [];
    private BaseResults? _stored;
    private string? _digest;

    public BuildComparer(
        BaseBuild against, ImmutableArray<Fault> faults, WorkQueue queue, TextWriter output, CancellationToken stop)
    {
        (_against, _faults, _queue, _output, _stop) = (against, faults, queue, output, stop);
        _end = CancellationTokenSource.CreateLinkedTokenSource(stop);
        _end.CancelAfter(against.Budget);
    }

    /// <summary>The most runs at a time, however many the queue would admit.</summary>
    public int Jobs { get; init; } = 1;

    /// <summary>Whether each result is saved with its plan's first run, whose exit code it then decides.</summary>
    public bool ChangesRuns { get; init; } = true;

    /// <summary>Runs the plans until each comparison ends.</summary>
    /// <param name="group">Chooses the plan of each run.</param>
    /// <param name="plans">Its plans, at least one.</param>
    /// <returns>The result of each plan, as soon as it has one.</returns>
    public async IAsyncEnumerable<(PlanComparison Plan, BuildComparison Result)> CompareAsync(
        ComparisonGroup group, IReadOnlyList<PlanComparison> plans)
    {
        var defect = plans[0].Requests[0].Plan.Settings.Defect;
        var planted = defect is null ? "" : ", which runs without the planted defects";
        _output.WriteLine(PrintableText.Of($"comparing with {_against.Node.Node}{planted}"));
        await PrepareAsync(group, plans);
        var open = plans.ToList();
        try
        {
            while (await StartRunsAsync(group, open))
            {
                // An inconclusive comparison may still be settled by another plan's run.
                foreach (var plan in open.FindAll(one => one.Runs.IsDecided && !IsRunning(one)))
                {
                    open.Remove(plan);
                    yield return (plan, await ConcludeAsync(plan));
                    Judge(plan);
                }

                await FinishRunAsync();
            }
        }
        finally
        {
            // After a failure, the other clusters must still be removed.
            await _end.CancelAsync();
            foreach (var run in _running.Values)
            {
                await Task.WhenAny(run.Result);
                run.End.Dispose();
            }
        }

        foreach (var plan in open)
        {
            if (!plan.Runs.IsDone)
                plan.Runs.Interruption = "the comparison ended when another plan proved a regression";
            yield return (plan, await ConcludeAsync(plan));
            Judge(plan);
        }
    }

    public void Dispose() => _end.Dispose();

    /// <summary>Tells the journal that what the repeats have shown is in a comparison, which is recorded.</summary>
    private static void Judge(PlanComparison plan)
    {
        using var trial = ActiveTrial.BeginTest($"the comparison of {plan.First.Folder.Label}");
        foreach (var symptom in plan.Runs.Candidate.SelectMany(run => run.Symptoms))
            trial.Judge(symptom.Identity.Appearance);
        trial.Finish();
    }

    private async Task<BuildComparison> ConcludeAsync(PlanComparison plan)
    {
        var comparison = plan.Runs.Conclude() with { Base = _against.Node.Node, BaseDigest = _digest };
        if (ChangesRuns)
            ComparisonFile.Write(plan.First.Folder, comparison);
        if (ChangesRuns && !_stop.IsCancellationRequested)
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

    private bool IsRunning(PlanComparison plan) => _running.Keys.Any(turn => turn.Runs == plan.Runs);

    private async Task PrepareAsync(ComparisonGroup group, IReadOnlyList<PlanComparison> plans)
    {
        CampaignJobs.ReserveThreads(Jobs);
        foreach (var plan in plans)
            plan.Runs.SharedProgram = plan.Requests.Select(_against.FindSharedProgram)
                .FirstOrDefault(name => name is not null);
        var requests = plans.SelectMany(plan => plan.Requests).Select(_against.Repeat).ToList();
        try
        {
            var engine = requests[0].Engines.Values.FirstOrDefault();
            _digest = await Subjects.DigestAsync(_against.Node, engine, _end.Token);
            _stored = new BaseResults(await BuildKey.FindAsync(_against, engine, _end.Token));
            group.Stored = _stored.ReadOthers(requests);
        }
        catch (Exception e) when (Explain(e, "base") is { } reason)
        {
            foreach (var plan in plans)
                plan.Runs.Interruption = reason;
        }
    }

    /// <summary>Starts runs in free job slots and cancels unneeded ones. Returns whether any is running.</summary>
    private async Task<bool> StartRunsAsync(ComparisonGroup group, List<PlanComparison> plans)
    {
        while (group.Next(_running.Keys) is { } turn && _running.Count < Jobs)
            StartRun(plans.First(plan => plan.Runs == turn.Runs), turn);
        foreach (var (_, run) in _running.Where(one => group.IsWorse || one.Key.Runs.IsDecided))
            await run.End.CancelAsync();
        return _running.Count > 0;
    }

    private void StartRun(PlanComparison plan, ComparisonTurn turn)
    {
        var request = plan.Requests[turn.Finished % plan.Requests.Count];
        request = turn.IsBase ? _against.Repeat(request) : request;
        var label = PrintableText.Of(
            $"  {(plan.Id.Length == 0 ? "" : $"{plan.Id}: ")}{turn.Build}, run {turn.Finished + 1}");
        if (turn.IsBase && _stored?.Take(request) is { } earlier)
        {
            _output.WriteLine($"{label} … (stored result) {SeriesText.Describe(earlier)}");
            turn.Runs.Add(earlier, isBase: true);
            return;
        }

        if (!_end.IsCancellationRequested)
            _output.WriteLine($"{label} begins");
        var key = (plan.Id, turn.Build);
        _launchers.TryAdd(key, new QuietRuns($"against-{turn.Build}", _faults) { Policy = plan.Policy });
        var (launcher, end) = (_launchers[key], CancellationTokenSource.CreateLinkedTokenSource(_end.Token));

        // A life is confirmed in seconds, so its replays go first.
        var item = WorkItem.OfRun(request.Plan, WorkKind.Replay) with { Rank = int.MaxValue };
        var result = Task.Run(
            () => _queue.RunAsync(item, () => launcher.RunAsync(request, end.Token), end.Token),
            CancellationToken.None);
        _running.Add(turn, new RunInProgress(label, request, result, end));
    }

    private async Task FinishRunAsync()
    {
        await Task.WhenAny(_running.Values.Select(one => one.Result));
        var (turn, run) = _running.First(one => one.Value.Result.IsCompleted);
        _running.Remove(turn);
        using var end = run.End;
        try
        {
            var result = await run.Result;
            if (turn.IsBase && turn.Runs.SharedProgram is null && !end.IsCancellationRequested)
                _stored?.Keep(run.Request, result);
            turn.Runs.Add(result, turn.IsBase);
            _output.WriteLine($"{run.Label} … {SeriesText.Describe(result)}");
        }
        catch (Exception e) when (Explain(e, turn.Build) is { } reason)
        {
            turn.Runs.Interruption = reason;
            _output.WriteLine($"{run.Label} … not finished");
        }
        catch (OperationCanceledException) when (end.IsCancellationRequested)
        {
            _output.WriteLine($"{run.Label} … no longer needed");
        }
    }

    /// <summary>Describes why an expected exception ends the comparison; null for unexpected ones.</summary>
    private string? Explain(Exception failure, string build) => failure switch
    {
        OperationCanceledException when _stop.IsCancellationRequested => "the comparison was stopped",
        OperationCanceledException when _end.IsCancellationRequested =>
            "the budget ended before the comparison was decided (raise --against-budget or --budget)",
        _ when QuietRuns.IsUnusableBuild(failure) =>
            $"the {build} cannot run the plan: {ErrorLine.Of(failure.Message)}",
        _ => null,
    };

    private sealed record RunInProgress(
        string Label, RolloutRequest Request, Task<RunSample> Result, CancellationTokenSource End);
}
