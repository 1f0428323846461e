using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Workloads.Lives.Review;
using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Runs lives through the queue, and compares their outcomes with the base's, if there is one.</summary>
/// <remarks>
/// This is bounded black-box testing in the manner of CrashMonkey and ACE. The examples of approvals come first, then
/// the first lives, those that failed earlier and the shortest lives of fixed bugs; then tier 0, the shortest lives of
/// open bugs, and the guard cases. <see cref="LifeExplorer"/> hands out the tiers, and <see cref="LifeFindings"/>
/// decides what counts. A finding is confirmed beside the search. Only a broken invariant ends a life or the search, so
/// that one comparison finds all that needs a review.
/// </remarks>
internal sealed class LifeComparison(LifeLanes lanes, LifeBugs bugs, TimeProvider time)
{
    /// <summary>The trials after which an example that shows no change has expired.</summary>
    private const int MaxExampleTrials = 4;

    /// <summary>With a <see cref="Limit"/>, the result is unknown below one in this many guard cases.</summary>
    private const int MinCaseShare = 10;

    private readonly HashSet<Task> _extending = [];
    private readonly OpenedStates _opened = new();
    private int _disturbed;
    private long _began;
    private long? _casesBegan;
    private bool _hasRunRequired;
    private LifeReplays _replays = null!;
    private LifeExcuses _excuses = null!;
    private LifeExplorer _explorer = null!;
    private WorkGroup _work = null!;

    /// <summary>The time for the search. What is required may take longer.</summary>
    public required TimeSpan Budget { get; init; }

    public int LastTier { get; init; } = LifeExplorer.Tiers - 1;

    /// <summary>
    /// Whether tier 0, the known bugs' lives and the guard cases may overrun the time budget. They go on after a
    /// failure, so that one comparison lists every bug to fix and every change to approve.
    /// </summary>
    public bool MayOverrun { get; init; }

    public IReadOnlyList<GuardCase> Guards { get; init; } = [];

    public FeatureLives Features { get; init; } = new(FeatureSurvey.Empty);

    /// <summary>Chooses the lives that get an ending; null if none does.</summary>
    public LifeEndings? Endings { get; init; }

    /// <summary>
    /// The time for which the guard cases may overrun, if not all of them are required; otherwise null.
    /// </summary>
    public TimeSpan? GuardTime { get; init; }

    /// <summary>The time at which an overrun ends, leaving guard cases to later nights; null for none.</summary>
    public TimeSpan? Limit { get; init; }

    /// <summary>The lives that have failed an earlier night. They are run whatever the time.</summary>
    public IReadOnlyList<Life> Failed { get; init; } = [];

    /// <summary>Where the trials and the files of findings are stored; null for nowhere.</summary>
    public LifeLog? Log { get; init; }

    public ImmutableArray<ApprovalLine> Approvals { get; init; } = [];

    public ExcuseTest MayExcuse { get; init; } = (_, _, _) => Task.FromResult(true);

    public Action<string> Progress { get; init; } = _ => { };

    /// <inheritdoc cref="LifeReplays.Sighted"/>
    public Action<LifeChange>? Sighted { get; init; }

    /// <inheritdoc cref="LifeReplays.Proven"/>
    public Action<TwinDifference>? Proven { get; init; }

    public LifeCoverage Coverage => LazyInitializer.EnsureInitialized(
        ref field, () => new(Guards, Features, ListPlanned()) { MinCases = MinCases, IsSlow = GuardTime is not null });

    private int MinCases => GuardTime is not null ? 0 : Guards.Count / (Limit is null ? 1 : MinCaseShare);

    private CancellationToken Stop => _work.End;

    /// <summary>Measures how far the comparison has got. Any thread may ask.</summary>
    public WorkShare Measure()
    {
        var (required, elapsed) = (Coverage.Measure(), _began == 0 ? TimeSpan.Zero : time.GetElapsedTime(_began));
        var (done, spent) = (Math.Max(required.Done, elapsed / Limit ?? 0), _began == 0 ? 0 : elapsed / Budget);
        return required with { Done = MayOverrun ? Math.Min(done, spent) : spent };
    }

    /// <summary>Runs the lives. If it is stopped, it reports what it has seen until then, with a doubt.</summary>
    /// <exception cref="ClusterException">A cluster cannot be set up.</exception>
    public async Task<TwinReport> RunAsync(TwinReport empty, CancellationToken stop)
    {
        using var work = new WorkGroup(stop);
        _work = work;
        var findings = new LifeFindings(bugs, Approvals);
        var report = new LifeReport(findings, empty, Approvals) { KeepFiles = trial => Log?.KeepFiles(trial) };
        _excuses = new LifeExcuses(findings, Log, MayExcuse);
        _replays = new LifeReplays(findings, report, lanes, Record, Print)
        {
            Proven = Proven,
            Sighted = Sighted,
            Taken = Coverage.AddWork,
        };
        (_explorer, _began) = (new LifeExplorer(empty.Seed), time.GetTimestamp());
        _ = work.Start(() => SearchAsync(findings));
        await work.TryWaitAsync();
        await work.Start(() => _excuses.ConfirmAsync(trials: null, Stop));
        _ = work.Start(() => _replays.SettleAsync(Stop));
        var isFinished = await work.TryWaitAsync();
        var why = _replays.IsFull ? $"after {_replays.Broken} failures"
            : Coverage.Tier > LastTier ? "for the nightly" : "for lack of time";
        var summary = Coverage.Summarize(empty, why, MayOverrun, IsLate());
        if (!isFinished)
            summary = summary with { Doubts = [$"{lanes.Queue.Interruption} during the lives", .. summary.Doubts] };
        else if (_replays.Broken == 0)
            summary = Features.AddTo(summary);
        Log?.End(summary);
        return report.AddTo(summary);

        void Record(LifeTrial trial)
        {
            Log?.Add(trial);
            findings.Add(trial);
            _excuses.Add(trial);
            _opened.Add(trial);
        }
    }

    /// <summary>Lists the steps of the listed bugs' lives and of the guard cases, with their likely endings.</summary>
    private IEnumerable<Life> ListPlanned() => LifeBugs.ListShortest([.. bugs.Closed, .. bugs.Open])
        .SelectMany(life => life.ListPrefixes())
        .Concat(Guards.SelectMany(one => (Endings?.Expect(one.Life) ?? one.Life).ListPrefixes(one.Phase.Depth)))
        .Where(life => !life.IsStopped);

    private async Task SearchAsync(LifeFindings findings)
    {
        // An approval counts only while its example shows the change, and a fixed bug must never come back unseen.
        var examples = Approvals.Where(line => line.Protocol is null)
            .Select(line => (Line: line, Life: Life.TryParse(line.Example)!)).Where(one => one.Life is not null);
        await ForEachAsync(
            examples, one => one.Life, (one, lane) => RunExampleAsync(one.Line, one.Life, findings, lane), isDue: true);
        await Task.WhenAll(
            RunListedAsync(MayOverrun ? FirstLives.All : []),
            RunListedAsync([.. Failed, .. LifeBugs.ListShortest(bugs.Closed)], isDue: true));

        // The harm of a fix most likely lies in the state that it opens.
        await RunListedAsync(_opened.ListLives());
        await ForEachAsync(Life.Worlds.Select(Life.Parse), start => start, (start, lane) => ExtendAsync([start], lane));
        var required = new Lazy<Task>(() => LastTier > 0 ? _work.Start(RunRequiredAsync) : Task.CompletedTask);
        while (Coverage.Tier <= LastTier && await ExploreAsync(required))
        {
            Coverage.Tier++;
            await required.Value;
            if (LastTier > 0 && !_hasRunRequired)
                await RunListedAsync(_opened.ListLives(), isDue: MayOverrun && !_replays.IsFull);
            _hasRunRequired = true;
        }
    }

    /// <summary>Runs the lives of open bugs, which show their fixes, and the guard cases.</summary>
    private async Task RunRequiredAsync()
    {
        var byKind = Guards.Where(one => GuardTime is null || !one.Life.HasVoters).ToLookup(one => one.Life.HasVoters);
        var windows = _work.Start(() => RunCasesAsync(byKind[true]));
        var listed = _work.Start(() => RunListedAsync(LifeBugs.ListShortest(bugs.Open)));
        await (GuardTime is null ? Task.CompletedTask : listed);
        _casesBegan = time.GetTimestamp();
        await Task.WhenAll(RunCasesAsync(byKind[false]), windows, listed);

        // Each case starts from a phase of the rollout. If all cases must run, the phases run first, so that a
        // difference which begins there is reported once, and not again for every case.
        async Task RunCasesAsync(IEnumerable<GuardCase> cases)
        {
            if (MinCases == Guards.Count)
                await RunListedAsync(cases.Select(one => one.Phase).DistinctBy(one => $"{one}"));
            await ForEachAsync(cases, one => one.Phase, (one, lane) => RunCaseAsync(one.Life, one, lane));
        }
    }

    private Task RunListedAsync(IEnumerable<Life> lives, bool isDue = false) =>
        ForEachAsync(lives, life => life, (life, lane) => RunCaseAsync(life, guard: null, lane), isDue);

    /// <summary>
    /// Runs a whole life, or a guard case from its phase on. Whether a window's reply comes before the release depends
    /// on a free processor, so a window that differs or misses its aim, but shows no harm, gets a second try. A case
    /// that the <see cref="Limit"/> cuts short is checked, but not counted.
    /// </summary>
    private async Task RunCaseAsync(Life life, GuardCase? guard, LifeLane lane)
    {
        var (after, isLate) = guard is null ? (-1, null) : (guard.Phase.Depth, (Func<bool>?)IsLate);
        var trials = await _replays.RunStepsAsync(life, after, lane, Stop, MayBeDisturbed, isLate)
            ?? await _replays.RunStepsAsync(life, after, lane, Stop, isLate: isLate);
        List<LifeTrial> first = [.. trials!];
        var isCut = isLate?.Invoke() == true;
        if (!isCut)
            await EndAsync(trials, lane);
        _ = _work.Start(async () =>
        {
            await CheckAsync(trials);
            if (guard is not null && !isCut)
                Coverage.AddCase(guard, first);
        });
        if (guard is not null && !IsOver() && LawfulLives.FindRest(life, first[^1].Life) is { } rest)
            await RunRestAsync(rest, lane);

        // Load cannot explain differences in over a third of the windows, so the retries stop there.
        bool MayBeDisturbed(List<LifeTrial> all) => life.HasVoters
            && all.Exists(one => one.Differs || one.Missed is not null)
            && Interlocked.Increment(ref _disturbed) <= 1 + (Guards.Count(one => one.Life.HasVoters) / 3);
    }

    /// <summary>Tests what a violation has cut off from a lawful life, so that one bug does not hide another.</summary>
    private async Task RunRestAsync(Life rest, LifeLane lane)
    {
        var trials = (await _replays.RunStepsAsync(rest, after: 0, lane, Stop, isLate: IsLate))!;
        var reached = trials[^1].Life;
        await EndAsync(trials, lane);
        _ = _work.Start(() => CheckAsync(trials));
        if (!IsOver() && LawfulLives.FindRest(rest, reached) is { } next)
            await RunRestAsync(next, lane);
    }

    /// <summary>Runs the example of an approval. It is checked once the other lines are known to count.</summary>
    private async Task RunExampleAsync(ApprovalLine line, Life example, LifeFindings findings, LifeLane lane)
    {
        await _replays.RunStepsAsync(example, after: -1, lane, Stop);
        for (var count = 1; count < MaxExampleTrials && findings.IsShown(line) == false; count++)
            await _replays.RunAsync(example, TrialKind.Replay, lane, Stop);
    }

    /// <summary>Runs a job for each item, each as soon as the queue has room, and waits for them.</summary>
    /// <param name="findStart">Returns the steps that an item shares with others.</param>
    /// <param name="isDue">Whether the items are run even if the time is up.</param>
    private async Task ForEachAsync<T>(
        IEnumerable<T> items, Func<T, Life> findStart, Func<T, LifeLane, Task> run, bool isDue = false)
    {
        var (jobs, left) = (new List<Task>(), items.Select(item => (Item: item, Start: findStart(item))).ToList());
        while (left is [var (_, first), ..] && (isDue || !IsOver()))
        {
            // Lists advance together, so the pace is even. Those with voters mostly wait, and so keep ahead.
            var done = jobs.Count / (double)(jobs.Count + left.Count);
            var loan = await lanes.BorrowAsync(first, rank: 1 + (int)(done * (first.HasVoters ? 700 : 1000)), Stop);

            // A lane resumes only from its own copies of the nodes' files.
            var at = Math.Max(0, left.FindIndex(one => one.Start.Size == first.Size && loan.Lane.HasRun(one.Start)));
            var (item, start) = left[at];
            left.RemoveAt(at);
            loan.Lane.Remember(start);
            jobs.Add(Start(loan, () => isDue || !IsOver() ? run(item, loan.Lane) : Task.CompletedTask));
        }

        await Task.WhenAll(jobs);
    }

    /// <summary>Runs the current tier until no life is left to extend. Each one that ends may offer more.</summary>
    /// <param name="next">Is started early, and gets the room that the tier leaves.</param>
    /// <returns>False if the time has cut the tier short.</returns>
    private async Task<bool> ExploreAsync(Lazy<Task> next)
    {
        for (var jobs = new List<Task>(); !IsOver();)
        {
            var loan = await lanes.BorrowAsync(Life.Parse(Life.Lone), rank: 0, Stop);
            List<Life> batch;
            List<Task> awaited;
            lock (_extending)
            {
                jobs.RemoveAll(job => job.IsCompleted);
                _extending.RemoveWhere(check => check.IsCompleted);
                (awaited, batch) = ([.. jobs, .. _extending], _explorer.Take(Coverage.Tier, loan.Lane));
            }

            var job = Start(loan, () => ExtendAsync(batch, loan.Lane));
            if (batch is not [])
            {
                jobs.Add(job);
                continue;
            }

            if (awaited is [])
                return !IsOver();
            if (jobs is [] || GuardTime is null)
                _ = next.Value;
            await Task.WhenAny(awaited);
        }

        return false;
    }

    private Task Start(LifeLanes.Loan loan, Func<Task> job) => _work.Start(async () =>
    {
        await using (loan)
            await job();
    });

    private async Task ExtendAsync(List<Life> batch, LifeLane lane)
    {
        foreach (var life in batch.TakeWhile(_ => !IsOver()))
        {
            var trials = await RunWithFollowUpsAsync(life, lane);

            // The explorer repairs each kind of refusal only once, but a changed one may be what destroys the keys.
            var repaired = trials[^1].Differs ? await _replays.RepairAsync(trials[^1], lane, Stop) : null;
            await EndAsync(trials, lane);
            var check = _work.Start(async () =>
            {
                Offer(await CheckAsync(trials), lane);
                if (repaired is not null)
                    await CheckAsync([repaired]);
            });
            lock (_extending)
                _extending.Add(check);
        }
    }

    /// <summary>Adds the trials of the life's ending, if it gets one.</summary>
    private async Task EndAsync(List<LifeTrial> trials, LifeLane lane)
    {
        if (Endings?.Find(trials) is { } whole)
            trials.AddRange((await _replays.RunStepsAsync(whole, trials[^1].Life.Depth, lane, Stop))!);
    }

    private async Task<List<LifeTrial>> RunWithFollowUpsAsync(Life life, LifeLane lane)
    {
        List<LifeTrial> trials = [await _replays.RunAsync(life, TrialKind.First, lane, Stop)];
        while (trials[^1] is { Candidate: { HasExit: false, IsUnsupported: false } last, Life: var done }
            && !(done.IsPair && (last.IsRefused || last[LifeOutcome.Stuck].Count > 0))
            && LifeOffers.FindFollowUp(done) is { } next)
            trials.Add(await _replays.RunAsync(next, TrialKind.First, lane, Stop));
        return trials;
    }

    private bool IsLate() => time.GetElapsedTime(_began) >= Limit;

    private bool IsOver()
    {
        var mayOverrun = MayOverrun && !_hasRunRequired
            && !(_casesBegan is { } began && time.GetElapsedTime(began) >= GuardTime);
        return _replays.IsFull || IsLate() || (!mayOverrun && time.GetElapsedTime(_began) >= Budget);
    }

    private async Task<List<LifeTrial>> CheckAsync(List<LifeTrial> trials)
    {
        await _excuses.ConfirmAsync(trials, Stop);
        var passed = await _replays.CheckAsync(trials, Stop);
        Coverage.AddSteps(trials, passed);
        return passed;
    }

    /// <summary>
    /// Queues lives to be extended by one more step. A life qualifies if its node exited or its last step
    /// completed normally.
    /// </summary>
    private void Offer(List<LifeTrial> trials, LifeLane lane)
    {
        lock (_extending)
        {
            if (trials is [{ Candidate.IsUnsupported: true, Life.Step.Name: var name }, ..])
            {
                _explorer.Unsupported.Add(name);
                Coverage.AddUnsupported(name);
            }

            foreach (var (life, _, now, _) in trials.TakeWhile(one => !one.Candidate.IsRefused))
            {
                if (now.Exit is not null || now[LifeOutcome.Violations].Count + now[LifeOutcome.Stuck].Count == 0)
                    _explorer.Add(life, now.Exit, lane);
            }
        }
    }

    private void Print(string line) => Progress(LifeChange.Label(line));
}
