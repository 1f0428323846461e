using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives.Review;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Runs the replays that <see cref="LifeFindings"/> needs for a ruling, and shrinks what is broken.</summary>
/// <remarks>
/// One life confirms a change in full. Its further items then need one replay each, and approved items none, so that a
/// change that shows in hundreds of lives costs little more than one that shows once. Different changes are confirmed
/// side by side, the worst harm first.
/// </remarks>
/// <param name="record">Receives every trial, and must pass it on to the findings.</param>
internal sealed class LifeReplays(
    LifeFindings findings, LifeReport report, LifeLanes lanes, Action<LifeTrial> record, Action<string> progress)
{
    private const int MaxBroken = 20, MaxPictures = 5;

    /// <summary>The replays of one life that may miss their aim or lack a base, and so decide no difference.</summary>
    private const int MaxFutileReplays = 8;

    /// <summary>The repeats of a step that the machine has starved, after which it stays untested.</summary>
    private const int MaxStarvedRepeats = 3;

    /// <summary>The replays of a life with voters that run side by side. Each mostly waits.</summary>
    private const int WaitingReplays = 3;

    private readonly ConcurrentDictionary<string, Lazy<Task>> _fixTests = new(StringComparer.Ordinal);

    /// <summary>The turn to confirm each entry.</summary>
    private readonly ConcurrentDictionary<string, AsyncLock> _turns = new(StringComparer.Ordinal);

    private readonly ConcurrentDictionary<string, bool> _sighted = new(StringComparer.Ordinal);

    /// <summary>The entries that were confirmed, and whether each is broken.</summary>
    private readonly ConcurrentDictionary<string, bool> _confirmed = new(StringComparer.Ordinal);

    /// <summary>The entries and items that need no further replay.</summary>
    private readonly ConcurrentDictionary<(string Entry, string? Item), bool> _repeated = [];

    /// <summary>Is called at once with each grave harm that is new, before any replay.</summary>
    public Action<LifeChange>? Sighted { get; init; }

    /// <summary>Is called after each step.</summary>
    public Action<Life>? Taken { get; init; }

    /// <summary>Is called with each failure when it is confirmed, and again when it is shrunk and drawn.</summary>
    public Action<TwinDifference>? Proven { get; init; }

    /// <summary>The number of confirmed failures that no approval can allow.</summary>
    public int Broken => _confirmed.Values.Count(isBroken => isBroken);

    /// <summary>Whether enough is broken to end the search.</summary>
    public bool IsFull => Broken >= MaxBroken;

    public async Task<LifeTrial> RunAsync(Life life, TrialKind kind, LifeLane lane, CancellationToken stop)
    {
        var trial = await lane.RunAsync(life, kind, stop);
        Taken?.Invoke(life);
        Keep(trial);
        return trial;
    }

    /// <summary>Runs the steps of a life that follow step <c>after</c>, and repairs what is then refused.</summary>
    /// <param name="isDisturbed">Tells whether to forget trials that show no harm and were not starved.</param>
    /// <param name="isLate">Tells whether to leave out the remaining steps.</param>
    /// <returns>The trials, or null if they are forgotten.</returns>
    public async Task<List<LifeTrial>?> RunStepsAsync(
        Life whole, int after, LifeLane lane, CancellationToken stop,
        Predicate<List<LifeTrial>>? isDisturbed = null, Func<bool>? isLate = null)
    {
        var kept = 0;
        var trials = await lane.RunStepsAsync(whole, after, stop, all =>
        {
            Taken?.Invoke(all[^1].Life);
            if (all[^1].ShowsHarm || all[^1].IsStarved)
                KeepRest(all);
            return isLate?.Invoke() != true;
        });
        if (kept == 0 && isDisturbed?.Invoke(trials) == true)
            return null;
        KeepRest(trials);
        return await RepairAsync(trials[^1], lane, stop) is { } repaired ? [.. trials, repaired] : trials;

        void KeepRest(List<LifeTrial> all)
        {
            all[kept..].ForEach(Keep);
            kept = all.Count;
        }
    }

    /// <summary>
    /// Undoes the damage at which the candidate has exited, and reads all values, so that a refusal cannot destroy keys
    /// unseen. Returns null if there is nothing to repair, or no base that could tell an old bug from a new one.
    /// </summary>
    public async Task<LifeTrial?> RepairAsync(LifeTrial last, LifeLane lane, CancellationToken stop) =>
        last is { Candidate.Exit: not null, Base: not null, Life.CanBeRepaired: true }
        && (last.Differs || !last.MayKeepDamage)
            ? await RunAsync(last.Life.Then("repair"), TrialKind.First, lane, stop)
            : null;

    /// <summary>Checks the trials of a life's last steps. Returns those from which it may be extended.</summary>
    public async Task<List<LifeTrial>> CheckAsync(List<LifeTrial> trials, CancellationToken stop)
    {
        for (var at = 0; at < trials.Count; at++)
        {
            for (var count = 0; trials[at].IsStarved && count < MaxStarvedRepeats && !IsFull; count++)
                trials[at] = await ReplayAsync(trials[at].Life, TrialKind.Replay, rank: 0, stop);
        }

        // Each bug is tested once, and all lives that trigger it wait for the result.
        var triggered = trials.Where(trial => trial.Differs).SelectMany(one => findings.Bugs.ListTriggered(one.Life));
        foreach (var issue in triggered.ToList())
            await _fixTests.GetOrAdd(issue.Id, new Lazy<Task>(() => DetectFixAsync(issue, stop))).Value;

        // A violation says more than the difference that led to it, so the worst harm is confirmed first.
        var suspects = trials.SelectMany(trial => findings.Decide(trial.Life))
            .Where(one => !one.Passes && IsBroken(one));
        foreach (var life in suspects.OrderBy(one => one.Change.Rank).Select(one => one.Change.Life).ToList())
        {
            await ConfirmAsync(life, IsBroken, stop);
            if (findings.Decide(life).Exists(one => IsBroken(one) && one.IsFirm))
                return [.. trials.TakeWhile(trial => trial.Life.Depth < life.Depth && !trial.Differs)];
        }

        // An unapproved change ends nothing, or the run after its approval would find further ones.
        for (var at = 0; at < trials.Count; at++)
            trials[at] = await ConfirmAsync(trials[at].Life, _ => true, stop) ?? trials[at];

        // Only a failure needs its disks, and a real node has thousands of known violations.
        foreach (var trial in trials.Where(trial => !findings.Decide(trial.Life).Exists(report.IsProven)))
        {
            trial.Candidate.Files = [];
            trial.Base?.Files = [];
        }

        return trials;
    }

    /// <summary>
    /// Confirms in full the changes that were taken on trust, if the one that was confirmed for them has since passed.
    /// </summary>
    public async Task SettleAsync(CancellationToken stop)
    {
        var all = findings.DecideAll().Findings;
        if (all.Exists(report.IsProven))
            return;
        _confirmed.Clear();
        _repeated.Clear();
        foreach (var life in all.Where(report.Fails).Select(one => one.Change.Life))
            await ConfirmAsync(life, report.Fails, stop);
    }

    private static bool IsBroken(LifeFinding finding) => finding.Change.Direction == Direction.Broken;

    /// <summary>
    /// Whether the shorter life lacks a step without which a later one is an operator's mistake: the bootstrap before
    /// other key changes, or the second KEK and the rewrap before a start with only that KEK.
    /// </summary>
    private static bool AddsMistake(Life life, Life shorter)
    {
        return (!shorter.HasKeys && shorter.ListPrefixes().Exists(one => one.Step.ChangesKeys))
            || (shorter.Has("restart next-kek") && (Loses("both-keks") || Loses("rewrap")));

        bool Loses(string word) => Mentions(life, word) && !Mentions(shorter, word);

        static bool Mentions(Life whole, string word) => whole.ListPrefixes().Exists(one => one.Step.Has(word));
    }

    /// <summary>Places a replay in the queue: the worst harm first, and after the repeats of starved trials.</summary>
    private static int Rank(LifeChange change) =>
        1 + change.Rank.Item2 + ((int)change.Direction * (LifeViolations.All.Length + 1));

    private void Keep(LifeTrial trial)
    {
        record(trial);
        var grave = trial.Kind == TrialKind.First && trial.ShowsHarm
            ? findings.Decide(trial.Life).Where(one => one is { IsGrave: true, Passes: false })
            : [];
        foreach (var change in grave.Select(one => one.Change).Where(one => _sighted.TryAdd(one.Entry, value: true)))
            Sighted?.Invoke(change);
    }

    private bool NeedsReplay(LifeFinding finding)
    {
        var (entry, item) = (finding.Change.Entry, finding.Change.Item);
        if (finding is { IsConfirmed: true, Passes: true })
            _repeated[(entry, null)] = true;
        if (finding is not { NeedsReplay: true, ApprovedBy: null, Change.Direction: not Direction.New })
            return false;

        // A change that is excused is only reported, so one of its items is replayed, and only while it recurs.
        if (finding.NeedsNoApproval)
            return finding is { IsSteady: true, Change.Fixes: null } && !_repeated.ContainsKey((entry, null));
        if (!_confirmed.ContainsKey(entry))
            return true;
        if (finding is { IsSteady: true, Trials.Candidate.Runs: > 1 })
            _repeated[(entry, item)] = true;
        return !IsBroken(finding) && !_repeated.ContainsKey((entry, item));
    }

    /// <summary>Tests whether the candidate fixes a listed bug.</summary>
    private async Task DetectFixAsync(KnownIssue issue, CancellationToken stop)
    {
        foreach (var shortest in LifeBugs.ListShortest([issue]))
        {
            await using var loan = await lanes.BorrowForReplayAsync(shortest, rank: 0, stop);
            await RunStepsAsync(shortest, after: -1, loan.Lane, stop);
            while (findings.MayProveFix(issue, shortest))
                await RunAsync(shortest, TrialKind.Replay, loan.Lane, stop);
        }
    }

    /// <summary>Replays a life until the chosen findings are decided. Returns its last plain replay, if any.</summary>
    private async Task<LifeTrial?> ConfirmAsync(Life life, Func<LifeFinding, bool> isChosen, CancellationToken stop)
    {
        if (FindWorst() is not { } worst)
            return null;
        using var turn = await _turns.GetOrAdd(worst.Entry, _ => new()).TakeAsync(stop);
        if (FindWorst() is null || IsFull)
            return null;
        var (latest, futile) = (default(LifeTrial), 0);
        for (var count = 0; !IsFull && !List().Any(one => IsBroken(one) && report.IsProven(one));)
        {
            if (List().Where(NeedsReplay).ToList() is not [_, ..] open
                || (futile >= MaxFutileReplays && !open.Exists(one => one.Change.IsViolation)))
                break;
            if (count == 1)
                progress($"confirming a difference after {life}");
            var width = count > 0 && life.HasVoters ? WaitingReplays : 1;
            var kinds = Enumerable.Range(count, width).Select(number =>
                number % 2 == 1 && open.Exists(one => one.Change.IsExit) ? TrialKind.Rested : TrialKind.Replay);
            var replays = await Task.WhenAll(kinds.Select(kind => ReplayAsync(life, kind, Rank(worst), stop)).ToList());
            latest = replays.LastOrDefault(one => one is { Kind: TrialKind.Replay, IsStarved: false }) ?? latest;
            futile += replays.Count(one => one is { Missed: not null } or { Base: null });
            count += width;
        }

        foreach (var failure in List().OrderBy(one => one.Change.Rank).ToList().Where(IsNewlyConfirmed))
        {
            await AnnounceAsync(failure, stop);
            if (IsBroken(failure))
                break;
        }

        return latest;

        IEnumerable<LifeFinding> List() => findings.Decide(life).Where(isChosen);

        LifeChange? FindWorst() =>
            List().Where(one => NeedsReplay(one) || IsNewlyConfirmed(one)).Select(one => one.Change).MinBy(Rank);

        bool IsNewlyConfirmed(LifeFinding one) =>
            one is { Passes: false, IsConfirmed: true } && !_confirmed.ContainsKey(one.Change.Entry);
    }

    /// <summary>Each replay waits for its own turn, so that a long series leaves room for the rest.</summary>
    private async Task<LifeTrial> ReplayAsync(Life life, TrialKind kind, int rank, CancellationToken stop)
    {
        await using var loan = await lanes.BorrowForReplayAsync(life, rank, stop);
        return await RunAsync(life, kind, loan.Lane, stop);
    }

    private async Task AnnounceAsync(LifeFinding failure, CancellationToken stop)
    {
        var (change, isBroken) = (failure.Change, IsBroken(failure));
        if (!_confirmed.TryAdd(change.Entry, isBroken) || !report.Fails(failure))
            return;

        // A later life may still show that the refused input harms the base.
        var label = isBroken ? "FAILED" : failure.MayBeSafer ? "changed" : "REVIEW";
        progress($"{label} after {change.Life}: {ChangeText.Describe(change).Cause[LifeChange.Label("").Length..]}");
        if (!failure.MayBeSafer)
            Proven?.Invoke(report.Illustrate(change) with { IsProvisional = true });
        await using var loan = await lanes.BorrowForReplayAsync(change.Life, Rank(change), stop);
        var life = change.IsViolation ? await ShrinkAsync(change, loan.Lane, stop) : change.Life;
        foreach (var step in isBroken || _confirmed.Count <= MaxPictures ? life.ListPrefixes() : [])
            await RunAsync(step, TrialKind.Example, loan.Lane, stop);
        if (!failure.MayBeSafer)
            Proven?.Invoke(report.Illustrate(change));
    }

    /// <summary>Tries a plainer cluster, and then the removal of each step.</summary>
    private async Task<Life> ShrinkAsync(LifeChange change, LifeLane lane, CancellationToken stop)
    {
        var life = change.Life;
        for (var skipped = 0; life.ListPlainer().ElementAtOrDefault(skipped) is { } plainer;)
            skipped += await TryAsync(plainer) ? 0 : 1;
        for (var depth = life.Depth - 1; depth > 0; depth--)
        {
            if (life.Remove(depth) is { } shorter && !AddsMistake(life, shorter))
                await TryAsync(shorter);
        }

        return life;

        async Task<bool> TryAsync(Life other)
        {
            var trial = await lane.RunAsync(other, TrialKind.Example, stop);
            if (report.FindAgain(change, trial) is null)
                return false;
            record(trial);
            life = other;
            return true;
        }
    }
}
