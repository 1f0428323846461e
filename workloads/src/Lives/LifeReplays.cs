using System.Collections.Concurrent;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Runs the replays that <see cref="LifeFindings"/> needs for a ruling, and shrinks what fails.</summary>
/// <param name="record">Receives every trial, and must pass it on to the findings.</param>
internal sealed class LifeReplays(LifeFindings findings, Action<LifeTrial> record, Action<string> progress)
{
    private const int MaxFailures = 5;

    private readonly HashSet<string> _tried = new(StringComparer.Ordinal), _allowed = new(StringComparer.Ordinal);
    private readonly AsyncLock _confirming = new();

    /// <summary>The kinds of failure that were confirmed, and whether each is a violation.</summary>
    private readonly ConcurrentDictionary<string, bool> _failed = new(StringComparer.Ordinal);

    /// <summary>Is called with each failure, once it is confirmed and shrunk.</summary>
    public Action<TwinDifference>? Proven { get; init; }

    public int Failures => _failed.Count;

    /// <summary>Whether one of the failures is a violation, which no approval can allow.</summary>
    public bool HasViolation => _failed.Values.Contains(true);

    /// <summary>Whether enough distinct failures were found to end the search.</summary>
    public bool IsFull => Failures >= MaxFailures;

    public async Task<LifeTrial> RunAsync(Life life, TrialKind kind, LifeLane lane, CancellationToken stop)
    {
        var trial = await lane.RunAsync(life, kind, stop);
        record(trial);
        return trial;
    }

    /// <summary>Checks the trials of a life's last steps. Returns those from which it may be extended.</summary>
    public async Task<List<LifeTrial>> CheckAsync(List<LifeTrial> trials, LifeLane lane, CancellationToken stop)
    {
        foreach (var trial in trials.Where(trial => trial.Differs))
            await DetectFixesAsync(trial.Life, lane, stop);

        // A violation says more than the difference that led to it, so violations come first.
        foreach (var ofViolations in (bool[])[true, false])
        {
            for (var at = 0; at < trials.Count; at++)
            {
                if (await ConfirmAsync(trials[at], ofViolations, lane, stop) is not { } latest)
                    return [.. trials.Take(at).TakeWhile(trial => !trial.Differs)];
                trials[at] = latest;
            }
        }

        // Only a finding needs its disks, and a real node has thousands of known violations.
        foreach (var trial in trials)
        {
            trial.Candidate.Files = [];
            trial.Base?.Files = [];
        }

        return trials;
    }

    /// <summary>Tests whether the candidate fixes a listed bug that this life triggers, once for each bug.</summary>
    private async Task DetectFixesAsync(Life life, LifeLane lane, CancellationToken stop)
    {
        using var turn = await _confirming.TakeAsync(stop);
        foreach (var issue in findings.Bugs.ListTriggered(life).Where(issue => _tried.Add(issue.Id)))
        {
            foreach (var shortest in LifeBugs.ListShortest([issue]))
            {
                await RunAsync(shortest, TrialKind.First, lane, stop);
                while (!findings.Bugs.Gone.Contains(issue) && findings.DecideFix(issue, shortest) == Ruling.NeedsReplay)
                    await RunAsync(shortest, TrialKind.Replay, lane, stop);
            }
        }
    }

    /// <summary>Returns the life's latest trial, or null if it fails or enough failures were already found.</summary>
    private async Task<LifeTrial?> ConfirmAsync(
        LifeTrial trial, bool ofViolations, LifeLane lane, CancellationToken stop)
    {
        var life = trial.Life;
        if (List().TrueForAll(one => one.Ruling == Ruling.Passes))
            return trial;
        using var turn = await _confirming.TakeAsync(stop);
        if (IsFull || List().Exists(one => one.Ruling != Ruling.Passes && _failed.ContainsKey(one.Change.Kind)))
            return null;
        for (var count = 0; ListOpen() is [_, ..] open; count++)
        {
            if (count == 1)
                progress($"confirming a difference after {life}");
            var rests = count % 2 == 1 && open.Exists(one => one.IsExit);
            var replay = await RunAsync(life, rests ? TrialKind.Rested : TrialKind.Replay, lane, stop);
            trial = rests ? trial : replay;
        }

        if (List().Find(one => one.Ruling == Ruling.Fails).Change is { } failed)
        {
            _failed[failed.Kind] = failed.IsViolation;
            progress($"FAILED after {life}: {failed.Describe().Cause[(LifeChange.Protocol.Length + 2)..]}");
            await ShrinkAsync(failed, lane, stop);
            Proven?.Invoke(findings.Illustrate(failed));
            return null;
        }

        _allowed.UnionWith(
            List().Where(one => one.Ruling == Ruling.Allowed).Select(one => one.Change.Describe().Approval!));
        return trial;

        List<(LifeChange Change, Ruling Ruling)> List() =>
            findings.Decide(life).FindAll(one => one.Change.IsViolation || !ofViolations);

        List<LifeChange> ListOpen() => List() is var all && all.Exists(one => one.Ruling == Ruling.Fails) ? [] :
        [
            .. all.Where(
                one => one.Ruling == Ruling.NeedsReplay && !_allowed.Contains(one.Change.Describe().Approval ?? ""))
                .Select(one => one.Change),
        ];
    }

    /// <summary>Tries a plainer cluster, then each step's removal, and then runs each step for the picture.</summary>
    private async Task ShrinkAsync(LifeChange change, LifeLane lane, CancellationToken stop)
    {
        var life = change.Trial.Life;
        for (var skipped = 0; life.ListPlainer().ElementAtOrDefault(skipped) is { } plainer;)
            skipped += await TryAsync(plainer) ? 0 : 1;
        for (var depth = life.Depth - 1; depth > 0; depth--)
        {
            // Without its bootstrap, a life's other key changes are invalid calls.
            if (life.Remove(depth) is { } shorter
                && !(shorter.Stage is "" && shorter.ListPrefixes().Exists(one => one.Step.ChangesKeys)))
                await TryAsync(shorter);
        }

        foreach (var step in life.ListPrefixes())
            await RunAsync(step, TrialKind.Example, lane, stop);

        async Task<bool> TryAsync(Life other)
        {
            // In another life, the same violation may be an open bug's.
            var trial = await lane.RunAsync(other, TrialKind.Example, stop);
            if (LifeFindings.FindAgain(change, trial) is not { } again || (trial.Base is null
                && LifeBugs.Find(findings.Bugs.Open, other, again.Fact) is not null))
                return false;
            record(trial);
            life = other;
            return true;
        }
    }
}
