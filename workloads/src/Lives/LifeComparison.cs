using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>
/// Runs short node lifecycle tests within a time budget, comparing their outcomes with the base build's, if any.
/// </summary>
/// <remarks>
/// This is bounded black-box testing in the manner of CrashMonkey and ACE. The shortest lives of fixed bugs come
/// first, and those of open bugs after tier 0. <see cref="LifeExplorer"/> hands out the other lives, each
/// <see cref="LifeLane"/> runs them, and <see cref="LifeFindings"/> decides what counts. A life is continued only while
/// it has no violation and no failing difference, so that a cause is not reported again through its effects.
/// </remarks>
internal sealed class LifeComparison(IReadOnlyList<LifeLane> lanes, LifeBugs bugs, TimeProvider time)
{
    private static readonly TimeSpan MaxOvertime = TimeSpan.FromMinutes(10), ProgressPause = TimeSpan.FromSeconds(30);

    private readonly SortedSet<string> _taken = new(StringComparer.Ordinal);
    private readonly long _began = time.GetTimestamp();
    private int _steps, _equal, _decrypted, _longest, _tier;
    private bool _hasRunListed;

    public required TimeSpan Budget { get; init; }

    public int LastTier { get; init; } = LifeExplorer.Tiers - 1;

    /// <summary>
    /// Whether the highest-priority tests (tier 0) and the known bugs' lives may overrun the time budget. Tier 0 must
    /// then finish for a conclusive result.
    /// </summary>
    public bool NeedsFirstTier { get; init; }

    public ApprovedChanges? Approved { get; init; }

    public Action<string> Progress { get; init; } = _ => { };

    /// <inheritdoc cref="LifeFindings.Proven"/>
    public Action<TwinDifference>? Proven { get; init; }

    public int Steps => _steps;

    /// <exception cref="ClusterException">A cluster cannot be set up.</exception>
    public async Task<TwinReport> RunAsync(TwinReport empty, CancellationToken stop)
    {
        var findings = new LifeFindings(bugs, one => empty.Fails(one) && Approved?.Covers(one) != true, Print)
        {
            Proven = Proven,
        };
        var explorer = new LifeExplorer(empty.Seed);
        await using var ticker = time.CreateTimer(
            _ => Print($"{_steps} steps, now in tier {_tier}"), state: null, ProgressPause, ProgressPause);
        await ForEachAsync(LifeBugs.ListShortest(bugs.Closed), RunListedAsync);
        await ForEachAsync(Life.Worlds.Select(Life.Parse), (start, lane) => ExtendAsync([start], lane));
        while (_tier <= LastTier && !IsOver(findings))
        {
            if (_tier == 1)
                await ForEachAsync(LifeBugs.ListShortest(bugs.Open), RunListedAsync);
            _hasRunListed = _tier > 0;
            await DispatchAsync(TakeBatch, stop);
            _tier += IsOver(findings) ? 0 : 1;
        }

        return Summarize(empty, findings, explorer);

        Task ForEachAsync(IEnumerable<Life> lives, Func<Life, LifeLane, Task> run)
        {
            var left = new Queue<Life>(lives);
            return DispatchAsync(
                lane => !IsOver(findings) && left.TryDequeue(out var next) ? () => run(next, lane) : null, stop);
        }

        async Task RunListedAsync(Life whole, LifeLane lane)
        {
            var trials = new List<LifeTrial>();
            foreach (var life in whole.ListPrefixes())
                trials.Add(await lane.RunAsync(life, isReplay: false, stop));
            await CheckAsync(trials, lane, findings, stop);
        }

        Func<Task>? TakeBatch(LifeLane lane)
        {
            List<Life> batch;
            lock (_taken)
                batch = IsOver(findings) ? [] : explorer.Take(_tier, lane);
            return batch is [] ? null : () => ExtendAsync(batch, lane);
        }

        async Task ExtendAsync(List<Life> batch, LifeLane lane)
        {
            foreach (var life in batch.TakeWhile(_ => !IsOver(findings)))
            {
                var trials = await RunWithFollowUpsAsync(life, lane, stop);
                Offer(await CheckAsync(trials, lane, findings, stop), explorer, lane);
            }
        }
    }

    private static async Task<List<LifeTrial>> RunWithFollowUpsAsync(Life life, LifeLane lane, CancellationToken stop)
    {
        List<LifeTrial> trials = [await lane.RunAsync(life, isReplay: false, stop)];
        while (trials[^1] is { Candidate: { HasExit: false, IsUnsupported: false } last, Life: var done }
            && !(done.IsPair && (last.IsRefused || last[LifeOutcome.Stuck].Count > 0))
            && LifeOffers.FindFollowUp(done) is { } next)
            trials.Add(await lane.RunAsync(next, isReplay: false, stop));
        return trials;
    }

    /// <summary>Assigns jobs to idle workers until none is left. A finished job may create new ones.</summary>
    private async Task DispatchAsync(Func<LifeLane, Func<Task>?> findJob, CancellationToken stop)
    {
        var running = new Dictionary<LifeLane, Task>();
        do
        {
            foreach (var lane in lanes.Where(lane => running.GetValueOrDefault(lane)?.IsCompletedSuccessfully != false))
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

    private bool IsOver(LifeFindings findings) => findings.IsFull || time.GetElapsedTime(_began)
        >= (NeedsFirstTier && !_hasRunListed && findings.Failures == 0 ? Budget + MaxOvertime : Budget);

    private async Task<List<LifeTrial>> CheckAsync(
        List<LifeTrial> trials, LifeLane lane, LifeFindings findings, CancellationToken stop)
    {
        var passed = await findings.CheckAsync(trials, lane, stop);
        lock (_taken)
        {
            _steps += trials.Count;
            _equal += passed.Count(trial => !LifeChange.ListDifferences(trial).Any());
            _decrypted += trials.Count(trial => trial.Candidate.HasDecryptedValue);
            _longest = Math.Max(_longest, trials[^1].Life.Depth);
            _taken.UnionWith(
                trials.Where(trial => !trial.Candidate.IsUnsupported).Select(trial => trial.Life.Step.Name));
        }

        return passed;
    }

    /// <summary>
    /// Queues lifecycle tests to be extended by one more step. A test qualifies if its node exited or its last step
    /// completed normally.
    /// </summary>
    private void Offer(List<LifeTrial> trials, LifeExplorer explorer, LifeLane lane)
    {
        lock (_taken)
        {
            if (trials is [{ Candidate.IsUnsupported: true, Life.Step.Name: var name }, ..])
                explorer.Unsupported.Add(name);
            foreach (var (life, _, now) in trials.TakeWhile(
                one => !one.Candidate.IsRefused && one.Base?.IsUnsupported != true))
            {
                if (now.Exit is not null || now[LifeOutcome.Violations].Count + now[LifeOutcome.Stuck].Count == 0)
                    explorer.Add(life, now.Exit, lane);
            }
        }
    }

    private TwinReport Summarize(TwinReport empty, LifeFindings findings, LifeExplorer explorer)
    {
        string[] covered =
        [
            "calls, restarts and faults after the rollout",
            "each call and restart in each phase",
            "each fault in each phase, retries, and overlapping calls",
            "each step with each feature of a state",
            "each step from each distinct state",
        ];
        var why = findings.IsFull ? $"after {findings.Failures} failures"
            : _tier > LastTier ? "for the nightly" : "for lack of time";
        var isVacuous = _tier == 0 || !_taken.IsSupersetOf(["lead", "enable-raft", "old sidecar"]);
        var left = findings.ListVarying().ToList();
        if (explorer.Unsupported.Count > 0)
            left.Insert(0, $"the build lacks {string.Join(", ", explorer.Unsupported)}");
        if (_tier < covered.Length)
            left.Insert(0, $"tier {_tier} ({covered[_tier]}) is left unfinished, {why}");
        var done = $"{_steps} steps were checked in lives of up to {_longest}, "
            + $"with {_taken.Count} of {LifeSteps.All.Length} kinds of step"
            + (_tier == 0 ? "" : $". Covered: {string.Join("; ", covered.Take(_tier))}");
        var compared = new TwinProtocol(LifeChange.Protocol, _equal, _decrypted, _taken.Count, []);
        return empty with
        {
            Protocols = NeedsFirstTier || _decrypted > 0 ? [compared] : [],
            Differences = [.. findings.Differences],
            Doubts = NeedsFirstTier && isVacuous ? [$"the shortest lives were not all run: {_steps} steps were"] : [],
            NotCompared = Label(left),
            Notes = Label(findings.ListNotes().Prepend(done)),
        };

        static ImmutableArray<string> Label(IEnumerable<string> lines) =>
            [.. lines.Select(line => $"{LifeChange.Protocol}: {line}")];
    }

    private void Print(string line) => Progress($"{LifeChange.Protocol}: {line}");
}
