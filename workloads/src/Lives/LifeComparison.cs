using System.Collections.Concurrent;
using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives.Review;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Runs lives within a time budget, and compares their outcomes with the base's, if there is one.</summary>
/// <remarks>
/// This is bounded black-box testing in the manner of CrashMonkey and ACE. The examples of approvals and the shortest
/// lives of fixed bugs come first, whatever the budget; then tier 0, the shortest lives of open bugs, and the guard
/// cases. <see cref="LifeExplorer"/> hands out the tiers, each <see cref="LifeLane"/> runs them, and
/// <see cref="LifeFindings"/> decides what counts. Only a broken invariant ends a life or the search, so that one
/// comparison finds all that needs a review.
/// </remarks>
internal sealed class LifeComparison(IReadOnlyList<LifeLane> lanes, LifeBugs bugs, TimeProvider time)
{
    /// <summary>The trials after which an example that shows no change has expired.</summary>
    private const int MaxExampleTrials = 4;

    private static readonly TimeSpan MaxOvertime = TimeSpan.FromMinutes(15), ProgressPause = TimeSpan.FromSeconds(30);

    /// <summary>The usual time of tier 0, the known bugs' lives and the guard cases, on two cores.</summary>
    private static readonly TimeSpan UsualMinimum = TimeSpan.FromMinutes(5);

    /// <summary>The usual time of tier 0 and the known bugs' lives in containers, on two cores.</summary>
    private static readonly TimeSpan UsualBeforeLimitedGuards = TimeSpan.FromMinutes(6);

    private readonly SortedSet<string> _taken = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _lacking = new(StringComparer.Ordinal);
    private int _steps, _equal, _decrypted, _longest, _tier, _cases, _skippedCases;
    private int? _stepsBeforeBasic;
    private long _began;
    private long? _casesBegan;
    private bool _hasRunListed;
    private LifeReplays _replays = null!;
    private LifeExplorer _explorer = null!;

    public required TimeSpan Budget { get; init; }

    public int LastTier { get; init; } = LifeExplorer.Tiers - 1;

    /// <summary>
    /// Whether tier 0, the known bugs' lives and the guard cases may overrun the time budget, until a violation is
    /// found. They go on after other failures, so that one comparison lists the changes to approve.
    /// </summary>
    public bool MayOverrun { get; init; }

    public IReadOnlyList<GuardCase> Guards { get; init; } = [];

    public FeatureLives Features { get; init; } = new(FeatureSurvey.Empty);

    /// <summary>
    /// The time for which the guard cases may overrun, if not all of them are required; otherwise null.
    /// </summary>
    public TimeSpan? GuardTime { get; init; }

    /// <summary>The lanes for the guard cases of voters, which mostly wait. They include the usual lanes.</summary>
    public IReadOnlyList<LifeLane> WindowLanes { get => field ?? lanes; init; }

    /// <summary>Where the trials and the files of findings are stored; null for nowhere.</summary>
    public LifeLog? Log { get; init; }

    public ImmutableArray<ApprovalLine> Approvals { get; init; } = [];

    public Action<string> Progress { get; init; } = _ => { };

    /// <inheritdoc cref="LifeReplays.Proven"/>
    public Action<TwinDifference>? Proven { get; init; }

    public int Steps => _steps;

    /// <summary>Returns the time to announce. It exceeds a short budget if the required lives may overrun it.</summary>
    public static TimeSpan Estimate(TimeSpan budget, bool mayOverrun, TimeSpan? guardTime)
    {
        var minimum = UsualBeforeLimitedGuards + guardTime ?? UsualMinimum;
        return mayOverrun && budget > TimeSpan.Zero && budget < minimum ? minimum : budget;
    }

    /// <exception cref="ClusterException">A cluster cannot be set up.</exception>
    public async Task<TwinReport> RunAsync(TwinReport empty, CancellationToken stop)
    {
        var findings = new LifeFindings(bugs, Approvals);
        var report = new LifeReport(findings, empty, Approvals) { KeepFiles = trial => Log?.KeepFiles(trial) };
        _replays = new LifeReplays(findings, report, Record, Print) { Proven = Proven };
        (_explorer, _began) = (new LifeExplorer(empty.Seed), time.GetTimestamp());
        WindowLanes.ToList().ForEach(lane => lane.BaseLacks = lanes[0].BaseLacks);
        await using var ticker =
            time.CreateTimer(_ => Print(DescribeProgress()), state: null, ProgressPause, ProgressPause);

        // An approval counts only while its example shows the change, and a fixed bug must never come back unseen.
        await ForEachAsync(Approvals, (line, lane) => RunExampleAsync(line, findings, lane, stop), isDue: true, stop);
        await RunListedAsync(LifeBugs.ListShortest(bugs.Closed), isDue: true, stop);
        _stepsBeforeBasic = _steps;
        await ForEachAsync(
            Life.Worlds.Select(Life.Parse), (start, lane) => ExtendAsync([start], lane, stop), isDue: false, stop);
        while (_tier <= LastTier && !IsOver())
        {
            if (_tier == 1)
                await RunRequiredAsync(stop);
            _hasRunListed = _tier > 0;
            await DispatchAsync(lane => TakeBatch(lane, stop), stop);

            // A tier that the time has cut short stays the current one.
            _tier += IsOver() ? 0 : 1;
        }

        await _replays.SettleAsync(lanes[0], stop);
        var summary = _replays.Broken == 0 ? Features.AddTo(Summarize(empty)) : Summarize(empty);
        Log?.End(summary);
        return report.AddTo(summary);

        void Record(LifeTrial trial)
        {
            Log?.Add(trial);
            findings.Add(trial);
        }
    }

    /// <summary>Runs the lives of open bugs, which show their fixes, and then the guard cases.</summary>
    private async Task RunRequiredAsync(CancellationToken stop)
    {
        var (usual, windows) = (Guards.Where(one => !one.Life.HasVoters), Guards.Where(one => one.Life.HasVoters));
        var phases = GuardTime is null ? usual.Select(one => one.Phase).DistinctBy(one => $"{one}") : [];
        await RunListedAsync(LifeBugs.ListShortest(bugs.Open).Concat(phases), isDue: false, stop);
        _casesBegan = time.GetTimestamp();
        await ForEachAsync(usual, (one, lane) => RunGuardAsync(one, lane, stop), isDue: false, stop);
        if (GuardTime is null)
            await RunWindowsAsync([.. windows], stop);
    }

    /// <summary>
    /// Runs many windows at once, and checks them afterwards. Whether a reply comes before the release depends on a
    /// free processor, so a case that differs or misses its aim is run again among fewer, and a difference is then
    /// confirmed alone. A violation that no other case can cause is confirmed at once.
    /// </summary>
    private async Task RunWindowsAsync(List<GuardCase> windows, CancellationToken stop)
    {
        var phases = windows.Select(one => one.Phase).DistinctBy(phase => $"{phase}");
        var (done, disturbed) = (new ConcurrentQueue<List<LifeTrial>>(), new ConcurrentQueue<(Life, GuardCase?)>());
        var all = windows.Select(one => (one.Life, (GuardCase?)one))
            .Concat(phases.Select(phase => (phase, default(GuardCase))));
        await RunAllAsync(new(all), WindowLanes.Count, isLastTry: false);
        await RunAllAsync(disturbed, Math.Max(lanes.Count, WindowLanes.Count / 4), isLastTry: true);

        // A change that a phase already shows hides its effects in the windows.
        foreach (var trials in done.OrderBy(trials => trials[0].Life.Depth))
            await CheckAsync(trials, lanes[0], stop);
        await lanes[0].StopAsync(stop);

        Task RunAllAsync(ConcurrentQueue<(Life Life, GuardCase? Case)> left, int atOnce, bool isLastTry) =>
            DispatchAsync(
                lane => !IsOver() && left.TryDequeue(out var next)
                    ? () => RunAsync(next.Life, next.Case, lane, isLastTry)
                    : null,
                stop,
                [.. WindowLanes.Take(atOnce)]);

        async Task RunAsync(Life life, GuardCase? guard, LifeLane lane, bool isLastTry)
        {
            var trials = await lane.RunStepsAsync(life, guard?.Phase.Depth ?? -1, stop);

            // If a third of the cases differ, the builds do.
            if (!isLastTry && disturbed.Count <= windows.Count / 3 && !trials.Exists(trial => trial.ShowsHarm)
                && trials.Exists(trial => trial.Differs || trial.Missed is not null))
            {
                disturbed.Enqueue((life, guard));
                return;
            }

            trials = await _replays.KeepAsync(trials, lane, stop);
            if (trials.Exists(_replays.HasPlainViolation))
                await CheckAsync(trials, lane, stop);
            else
                done.Enqueue(trials);
            if (guard is not null)
                CountCase(trials[^1]);
        }
    }

    /// <param name="isDue">Whether the items are run even if the time is up.</param>
    private Task ForEachAsync<T>(IEnumerable<T> items, Func<T, LifeLane, Task> run, bool isDue, CancellationToken stop)
    {
        var left = new Queue<T>(items);
        return DispatchAsync(
            lane => (isDue || !IsOver()) && left.TryDequeue(out var next) ? () => run(next, lane) : null, stop);
    }

    private Task RunListedAsync(IEnumerable<Life> lives, bool isDue, CancellationToken stop) => ForEachAsync(
        lives,
        async (life, lane) => await CheckAsync(await _replays.RunStepsAsync(life, after: -1, lane, stop), lane, stop),
        isDue,
        stop);

    /// <summary>Runs the example of an approval. It is checked once the other lines are known to count.</summary>
    private async Task RunExampleAsync(ApprovalLine line, LifeFindings findings, LifeLane lane, CancellationToken stop)
    {
        if (line.Protocol is not null || Life.TryParse(line.Example) is not { } example)
            return;
        await _replays.RunStepsAsync(example, after: -1, lane, stop);
        for (var count = 1; count < MaxExampleTrials && findings.IsShown(line) == false; count++)
            await _replays.RunAsync(example, TrialKind.Replay, lane, stop);
    }

    private Func<Task>? TakeBatch(LifeLane lane, CancellationToken stop)
    {
        List<Life> batch;
        lock (_taken)
            batch = IsOver() ? [] : _explorer.Take(_tier, lane);
        return batch is [] ? null : () => ExtendAsync(batch, lane, stop);
    }

    private async Task ExtendAsync(List<Life> batch, LifeLane lane, CancellationToken stop)
    {
        foreach (var life in batch.TakeWhile(_ => !IsOver()))
        {
            var trials = await RunWithFollowUpsAsync(life, lane, stop);
            Offer(await CheckAsync(trials, lane, stop), lane);

            // The explorer repairs each kind of refusal only once, but a changed one may be what destroys the keys.
            if (trials[^1].Differs && await _replays.RepairAsync(trials[^1], lane, stop) is { } repaired)
                await CheckAsync([repaired], lane, stop);
        }
    }

    private async Task<List<LifeTrial>> RunWithFollowUpsAsync(Life life, LifeLane lane, CancellationToken stop)
    {
        List<LifeTrial> trials = [await _replays.RunAsync(life, TrialKind.First, lane, stop)];
        while (trials[^1] is { Candidate: { HasExit: false, IsUnsupported: false } last, Life: var done }
            && !(done.IsPair && (last.IsRefused || last[LifeOutcome.Stuck].Count > 0))
            && LifeOffers.FindFollowUp(done) is { } next)
            trials.Add(await _replays.RunAsync(next, TrialKind.First, lane, stop));
        return trials;
    }

    private async Task RunGuardAsync(GuardCase guard, LifeLane lane, CancellationToken stop)
    {
        var trials = await _replays.RunStepsAsync(guard.Life, guard.Phase.Depth, lane, stop);
        var last = trials[^1];
        await CheckAsync(trials, lane, stop);
        CountCase(last);
    }

    private void CountCase(LifeTrial last)
    {
        lock (_taken)
        {
            _cases++;
            _skippedCases += last.Candidate.IsUnsupported ? 1 : 0;
            _lacking.UnionWith(last.Candidate.IsUnsupported ? [last.Candidate.Lacks ?? last.Life.Step.Name] : []);
        }
    }

    private string DescribeProgress()
    {
        if (_casesBegan is { } began && _cases > 0 && !_hasRunListed)
        {
            var spent = time.GetElapsedTime(began);
            var needed = spent * (Guards.Count - _cases) / _cases;
            var allowed = GuardTime is { } limit
                ? new[] { limit - spent, Budget - time.GetElapsedTime(_began) }.Max()
                : needed;
            var rest = needed < allowed ? needed : allowed;
            return $"{_cases} of {Guards.Count} guard cases{FormatLeft(rest)}";
        }

        var left = Estimate(Budget, MayOverrun && !_hasRunListed, GuardTime) - time.GetElapsedTime(_began);
        if (_tier > 0)
            return $"{_steps} steps, with all basic ones{FormatLeft(left)}";
        lock (_taken)
        {
            var basic = _steps - (_stepsBeforeBasic ?? _steps);
            var total = Math.Max(basic, LifeExplorer.CountBasicSteps(_explorer.Unsupported));
            return $"{basic} of {total} basic steps{FormatLeft(left)}";
        }

        static string FormatLeft(TimeSpan span) => span <= TimeSpan.Zero ? ""
            : span.TotalSeconds < 90 ? $", {span.TotalSeconds:0} s left"
            : $", {span.TotalMinutes:0} min left";
    }

    /// <summary>Assigns jobs to idle workers until none is left. A finished job may create new ones.</summary>
    private async Task DispatchAsync(
        Func<LifeLane, Func<Task>?> findJob, CancellationToken stop, IReadOnlyList<LifeLane>? workers = null)
    {
        var running = new Dictionary<LifeLane, Task>();
        do
        {
            foreach (var lane in (workers ?? lanes)
                .Where(lane => running.GetValueOrDefault(lane)?.IsCompletedSuccessfully != false))
            {
                running.Remove(lane);
                if (findJob(lane) is { } job)
                    running[lane] = StopAfterAsync(job, lane);
            }
        }
        while (running.Count > 0 && (await Task.WhenAny(running.Values)).IsCompletedSuccessfully);
        await Task.WhenAll(running.Values);

        async Task StopAfterAsync(Func<Task> job, LifeLane lane)
        {
            await job();
            await lane.StopAsync(stop);
        }
    }

    private bool IsOver()
    {
        var mayOverrun = MayOverrun && !_hasRunListed && _replays.Broken == 0
            && !(_casesBegan is { } began && time.GetElapsedTime(began) >= GuardTime);
        return _replays.IsFull || time.GetElapsedTime(_began) >= (mayOverrun ? Budget + MaxOvertime : Budget);
    }

    private async Task<List<LifeTrial>> CheckAsync(List<LifeTrial> trials, LifeLane lane, CancellationToken stop)
    {
        var passed = await _replays.CheckAsync(trials, lane, stop);
        lock (_taken)
        {
            _steps += trials.Count;
            trials.ForEach(trial => Features.Add(trial.Life, trial.Candidate));
            _equal += passed.Count(trial => !trial.Differs);
            _decrypted += trials.Count(trial => trial.Candidate.HasDecryptedValue);
            _longest = Math.Max(_longest, trials[^1].Life.Depth);
            _taken.UnionWith(
                trials.Where(trial => !trial.Candidate.IsUnsupported).Select(trial => trial.Life.Step.Name));
        }

        return passed;
    }

    /// <summary>
    /// Queues lives to be extended by one more step. A life qualifies if its node exited or its last step
    /// completed normally.
    /// </summary>
    private void Offer(List<LifeTrial> trials, LifeLane lane)
    {
        lock (_taken)
        {
            if (trials is [{ Candidate.IsUnsupported: true, Life.Step.Name: var name }, ..])
                _explorer.Unsupported.Add(name);
            foreach (var (life, _, now, _) in trials.TakeWhile(one => !one.Candidate.IsRefused))
            {
                if (now.Exit is not null || now[LifeOutcome.Violations].Count + now[LifeOutcome.Stuck].Count == 0)
                    _explorer.Add(life, now.Exit, lane);
            }
        }
    }

    /// <summary>Says what was covered, and what was not.</summary>
    private TwinReport Summarize(TwinReport empty)
    {
        string[] covered =
        [
            "calls, restarts and faults after the rollout",
            "each call and restart in each phase",
            "each fault in each phase, retries, and overlapping calls",
            "each step with each feature of a state",
            "each step from each distinct state",
        ];
        var why = _replays.IsFull ? $"after {_replays.Broken} failures"
            : _tier > LastTier ? "for the nightly" : "for lack of time";
        string?[] left =
        [
            _tier < covered.Length ? $"tier {_tier} ({covered[_tier]}) is left unfinished, {why}" : null,
            _explorer.Unsupported.Count > 0 ? $"the build lacks {string.Join(", ", _explorer.Unsupported)}" : null,
            _cases < Guards.Count && GuardTime is not null
                ? $"{Guards.Count - _cases} guard cases, which are too slow in containers: compare binaries to run all"
                : null,
            _skippedCases > 0
                ? $"{_skippedCases} guard cases need what the build or the driver lacks: {string.Join(", ", _lacking)}"
                : null,
        ];
        var kinds = LifeSteps.All.Count(step => _taken.Contains(step.Name));
        var done = $"{_steps} steps were checked in lives of up to {_longest}, with {kinds} of {LifeSteps.All.Length} "
            + $"kinds of step{(Guards is [] ? "" : $" and {_cases - _skippedCases} of {Guards.Count} guard cases")}"
            + (_tier == 0 ? "" : $". Covered: {string.Join("; ", covered.Take(_tier))}");
        var doubt = _tier == 0 || !_taken.IsSupersetOf(["lead", "enable-raft", "old sidecar"])
            ? $"the shortest lives were not all run: {_steps} steps were"
            : _cases < Guards.Count && GuardTime is null
                ? $"only {_cases} of the {Guards.Count} guard cases that follow tier 0 were run"
            : null;
        return empty with
        {
            Protocols =
                MayOverrun || _decrypted > 0 ? [new(LifeChange.Protocol, _equal, _decrypted, _taken.Count, [])] : [],
            Doubts = doubt is null ? [] : [MayOverrun ? doubt : $"{doubt}; give the comparison two minutes or more"],
            NotCompared = [.. left.OfType<string>().Select(LifeChange.Label)],
            Notes = [LifeChange.Label(done)],
        };
    }

    private void Print(string line) => Progress(LifeChange.Label(line));
}
