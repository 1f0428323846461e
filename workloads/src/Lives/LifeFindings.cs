using System.Collections.Concurrent;
using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>
/// Collects the violations and differences between builds that node lifecycle tests find. Confirms them by replay and
/// keeps one per cause.
/// </summary>
/// <param name="fails">Returns whether a difference fails the comparison, given the approved changes.</param>
internal sealed class LifeFindings(LifeBugs bugs, Func<TwinDifference, bool> fails, Action<string> progress)
{
    /// <summary>
    /// The number of replays that confirm a difference. A random 50:50 outcome is wrongly confirmed about once in 4,000
    /// times.
    /// </summary>
    private const int Replays = 6;

    private const int MaxFailures = 5;

    private readonly ConcurrentDictionary<string, TwinDifference> _found = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, Life> _known = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, Life> _unlisted = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, Life> _varying = new(StringComparer.Ordinal);
    private readonly HashSet<string> _tried = new(StringComparer.Ordinal);
    private readonly AsyncLock _confirming = new();
    private LifeBugs _bugs = bugs;

    /// <summary>The causes, shortest first. A bug that still shows in some life is not reported as fixed.</summary>
    public IEnumerable<TwinDifference> Differences => _found.Values
        .Where(one => one.Fixes is not { } id || !_found.ContainsKey(id))
        .OrderBy(one => one.Requests.Length).ThenBy(one => one.Cause, StringComparer.Ordinal);

    /// <summary>
    /// A callback for each difference between builds that fails the comparison, once its test is confirmed and
    /// minimized.
    /// </summary>
    public Action<TwinDifference>? Proven { get; init; }

    public int Failures => _found.Values.Count(fails);

    /// <summary>Whether enough distinct failures were found to end the search.</summary>
    public bool IsFull => Failures >= MaxFailures;

    /// <summary>
    /// Describes the differences between builds that did not repeat or that also occur within the base build.
    /// </summary>
    public IEnumerable<string> ListVarying() =>
        _varying.Select(one => $"{one.Key} after {one.Value}: it did not repeat, or the base varies too");

    /// <summary>Describes the tolerated violations: known issues, and those that the base build shares.</summary>
    public IEnumerable<string> ListNotes() => _unlisted.DistinctBy(one => one.Key.Split('\n')[0])
        .Select(one =>
            $"not listed, but also in the base: {LifeViolations.Describe(one.Key.Split('\n')[0])} ({one.Value})")
        .Concat(_known.IsEmpty
            ? [] : [$"known bugs seen: {string.Join(", ", _known.Keys.Order(StringComparer.Ordinal))}"]);

    /// <summary>
    /// Checks the results of a lifecycle test's steps, replaying suspicious ones. Returns the results of the steps from
    /// which the test may be extended.
    /// </summary>
    public async Task<List<LifeTrial>> CheckAsync(List<LifeTrial> trials, LifeLane lane, CancellationToken stop)
    {
        foreach (var trial in trials.Where(trial => trial.Base is not null && $"{trial.Base}" != $"{trial.Candidate}"))
            await DetectFixesAsync(trial.Life, lane, stop);

        // A violation says more than the difference that led to it, so violations come first.
        foreach (var list in (Func<LifeTrial, IEnumerable<LifeChange>>[])[ListViolations, ListDifferences])
        {
            for (var at = 0; at < trials.Count; at++)
            {
                if (list(trials[at]).ToList() is not [_, ..] changes)
                    continue;
                if (await ConfirmAsync(changes, lane, stop) is not { } latest)
                    return [.. trials.Take(at).TakeWhile(trial => !ListDifferences(trial).Any())];
                trials[at] = latest;
            }
        }

        return trials;
    }

    private static void KeepShortest(ConcurrentDictionary<string, Life> lives, string key, Life life) =>
        lives.AddOrUpdate(key, (_, found) => found, (_, old, found) => found.Depth < old.Depth ? found : old, life);

    /// <summary>Tests whether the candidate fixes a listed bug that this life triggers, once for each bug.</summary>
    private async Task DetectFixesAsync(Life life, LifeLane lane, CancellationToken stop)
    {
        using var turn = await _confirming.TakeAsync(stop);
        foreach (var issue in _bugs.ListTriggered(life).Where(issue => _tried.Add(issue.Id)))
        {
            foreach (var shortest in LifeBugs.ListShortest([issue]))
                await DetectFixAsync(issue, shortest, lane, stop);
        }
    }

    /// <summary>
    /// Records a bug as fixed if its shortest test always reproduces it on the base build and never on the candidate.
    /// </summary>
    private async Task DetectFixAsync(KnownIssue issue, Life life, LifeLane lane, CancellationToken stop)
    {
        var trial = await lane.RunAsync(life, isReplay: false, stop);
        for (var count = 0; count < Replays && IsFixed() && !_bugs.Gone.Contains(issue); count++)
            trial = await lane.RunAsync(life, isReplay: true, stop);
        if (!IsFixed())
            return;
        ImmutableInterlocked.Update(ref _bugs, old => old with { Gone = old.Gone.Add(issue) });
        var shown = new LifeChange(trial, LifeOutcome.Violations, Find(trial.Base)!, IsAdded: false).Describe();
        _found.TryAdd($"fixes {issue.Id}", shown with { Fixes = issue.Id, Wrong = null });

        bool IsFixed() => Find(trial.Base) is not null && Find(trial.Candidate) is null;

        string? Find(LifeOutcome? side) => side?[LifeOutcome.Violations]
            .FirstOrDefault(violation => LifeBugs.Find([issue], life, violation) is not null);
    }

    private IEnumerable<LifeChange> ListDifferences(LifeTrial trial) =>
        _bugs.IsOutcomeOfFix(trial) ? [] : LifeChange.ListDifferences(trial).Where(one => !_bugs.IsCorrected(one));

    private IEnumerable<LifeChange> ListViolations(LifeTrial trial)
    {
        var life = trial.Life;
        foreach (var violation in trial.Candidate[LifeOutcome.Violations].OrderBy(LifeViolations.Rank))
        {
            var known = LifeBugs.Find(_bugs.Open, life, violation);
            var closed = known is null ? LifeBugs.Find(_bugs.Closed, life, violation) : null;
            var (inBase, key) =
                (trial.Base?[LifeOutcome.Violations].Contains(violation), $"{violation}\n{life.Fault?.Step.Name}");
            if (known is not null && (inBase != false || _bugs.IsOutcomeOfFix(trial)))
                KeepShortest(_known, known.Id, life);
            else if (inBase == true && closed is null)
                KeepShortest(_unlisted, key, life);
            else
            {
                yield return new LifeChange(trial, LifeOutcome.Violations, violation, IsAdded: true)
                {
                    Returns = closed?.Id,
                    CountsOnce = known is null && violation != LifeViolations.NotServing && !_unlisted.ContainsKey(key),
                };
            }
        }
    }

    /// <summary>Shrinks a test by removing each step that is not needed to reproduce the difference.</summary>
    private async Task<LifeChange> ShrinkAsync(LifeChange change, LifeLane lane, CancellationToken stop)
    {
        for (var depth = change.Trial.Life.Depth - 1; depth > 0; depth--)
        {
            // Without its bootstrap, a life's other key changes are invalid calls.
            if (change.Trial.Life.Remove(depth) is not { } shorter
                || (shorter.Stage is "" && shorter.ListPrefixes().Exists(life => life.Step.ChangesKeys)))
                continue;
            var trial = await lane.RunAsync(shorter, isReplay: false, stop);
            change = ListViolations(trial).Concat(ListDifferences(trial)).FirstOrDefault(
                one => one.Kind == change.Kind && one.Describe().Approval == change.Describe().Approval, change);
        }

        return change;
    }

    /// <summary>
    /// Replays a test to confirm that two builds differ. Returns the latest results, or null if a difference fails the
    /// comparison or enough failures were already found.
    /// </summary>
    private async Task<LifeTrial?> ConfirmAsync(List<LifeChange> changes, LifeLane lane, CancellationToken stop)
    {
        using var turn = await _confirming.TakeAsync(stop);
        var trial = changes[0].Trial;
        if (changes.Exists(change => _found.ContainsKey(change.Kind)) || IsFull)
            return null;
        changes.RemoveAll(change => _found.ContainsKey(change.Describe().Approval ?? ""));
        for (var count = 0; count < Replays && changes.Exists(NeedsReplay); count++)
        {
            if (count == 1)
                progress($"confirming a difference after {trial.Life}");
            trial = await lane.RunAsync(trial.Life, isReplay: true, stop);
            foreach (var change in changes.Where(change => !change.Survives(trial)))
                KeepShortest(_varying, change.Field, trial.Life);
            changes.RemoveAll(change => !change.Survives(trial));
        }

        if (changes.Find(change => fails(change.Describe())) is { } failed)
        {
            _found[failed.Kind] = failed.Describe();
            progress($"FAILED after {trial.Life}: {failed.Describe().Cause[(LifeChange.Protocol.Length + 2)..]}");
            _found[failed.Kind] = (await ShrinkAsync(failed, lane, stop)).Describe();
            Proven?.Invoke(_found[failed.Kind]);
            return null;
        }

        foreach (var passed in changes.Select(change => change.Describe()))
            _found[passed.Approval!] = passed;
        return trial;

        static bool NeedsReplay(LifeChange change) =>
            !change.CountsOnce || change is { Trial.Base: not null, Returns: null };
    }
}
