using System.Text;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>
/// Scores the possible positions of a client request among the timestamp-ordered commits of a group of keys.
/// </summary>
internal sealed class KeyCommits
{
    /// <summary>
    /// The number of recent concurrent commits that a request may have missed in any combination. Every subset is
    /// tried.
    /// </summary>
    private const int MaxMissed = 4;

    private readonly CommitIndex _log;
    private readonly IRowModel _model;
    private readonly List<LoggedCommit> _commits;
    private readonly List<RowSet> _states = [RowSet.Empty];
    private readonly List<HistorySpan> _spans;
    private readonly List<List<ClientStep>> _senders;
    private readonly Dictionary<(ClientStep?, int, bool), StepPlacement> _placements = [];

    public KeyCommits(CommitIndex log, IRowModel model, List<LoggedCommit> commits)
    {
        (_log, _model, _commits) = (log, model, commits);
        commits.ForEach(commit => _states.Add(_states[^1].With(commit.Stored)));
        _spans = commits.ConvertAll(log.SpanOf);
        _senders =
        [
            .. commits.Zip(_spans, (commit, span) => model.Steps
                .Where(step => !step.IsReadOnly && step.Call.InvokeIndex < span.Before && EndOf(step) > span.After
                    && commit.ClientKeys.Any(step.Names))
                .ToList()),
        ];
    }

    /// <summary>Tests whether a known issue lists the given label of a wrongly executed request.</summary>
    public required Predicate<string> IsListed { get; init; }

    public int Count => _commits.Count;

    /// <summary>Counts the commits that may have taken effect before a history index.</summary>
    public int CountBefore(long index) => _spans.FindLastIndex(span => span.After < index) + 1;

    /// <summary>
    /// Scores the hypothesis that a client request saw the commits before <c>position</c> and wrote nothing.
    /// </summary>
    public StepPlacement PlaceBefore(ClientStep step, int position) =>
        Memoize((step, position, false), () => Place(step, position, commit: null));

    /// <summary>
    /// Scores the hypothesis that a client request produced the commit at <c>position</c>. Returns null if that is
    /// impossible.
    /// </summary>
    public StepPlacement? PlaceAt(ClientStep step, int position) => _senders[position].Contains(step)
        ? Memoize((step, position, true), () => Place(step, position, _commits[position]))
        : null;

    /// <summary>Scores the hypothesis that no client request made the commit at a position.</summary>
    public StepPlacement PlaceUnrequested(int position) => Memoize((null, position, true), () =>
    {
        var commit = _commits[position];
        var none = new StepPlacement(null, commit, 0);
        if (IsInvisible(_states[position], commit.Stored, position))
            return none;
        if (commit.IsMixed || (commit.Dropped.Count > 0 && IsInvisible(_states[position], commit.Proposed, position)))
            return none.Add(StepPlacement.Torn, FindDrops(commit));

        var missed = ListViews(null, position, commit).Find(view => IsInvisible(view.Rows, commit.Proposed, position));
        return missed.Missed is [_, ..] && missed.Missed.TrueForAll(at => FindReason(null, commit, at) is not null)
            ? none.Add(StepPlacement.Torn, missed.Missed.Select(at => Miss(null, commit, at)))
            : none.Add(StepPlacement.Unrequested, new WrongStep(null, StepEffects.Unrequested, () => ""));
    });

    private static long EndOf(ClientStep step) => step.Call.IsOk ? step.Call.CompleteIndex : long.MaxValue;

    private static IEnumerable<WrongStep> FindDrops(LoggedCommit commit) => commit.IsMixed
        ? [new WrongStep(null, StepEffects.Of(DropReason.SharedIdentity), () => "")]
        : commit.Dropped.Where(one => !RowName.IsFence(one.Row.Key)).DistinctBy(one => one.Reason).Select(one =>
            new WrongStep(null, StepEffects.Of(one.Reason), () =>
                $"The row {PrintableKey.Of(Encoding.Latin1.GetBytes(one.Row.Key))} was not written."));

    private StepPlacement Memoize((ClientStep?, int, bool) key, Func<StepPlacement> create) =>
        _placements.GetValueOrDefault(key) ?? (_placements[key] = create());

    private bool IsInvisible(RowSet before, IEnumerable<Mutation> rows, int position) =>
        _model.IsInvisible(before, before.With(rows), _log.TimeOf(_spans[position].Before));

    private StepPlacement Place(ClientStep step, int position, LoggedCommit? commit)
    {
        var result = step.Check(_states[position], _states[commit is null ? position : position + 1], LooseKeys.None);
        var plain = StepPlacement.Of(step, commit, result);
        if (result.Fault is null && (commit is null || !result.IsApproximate))
            return plain;

        var views = ListViews(step, position, commit).ConvertAll(view =>
            new View(view.Missed, view.Rows, Check(view.Rows, LooseKeys.None)));
        if (result.Fault is null)
        {
            // Almost anything fits damaged rows, which it may never have seen.
            var exact =
                views.Find(view => view.Result is { Fault: null, IsApproximate: false } && view.Missed.TrueForAll(at =>
                _commits[at].Timestamp > commit!.Snapshot && FindReason(step, commit, at) is not null));
            return plain.Add(0, (exact?.Missed ?? []).Select(at => Miss(step, commit, at)));
        }

        var drops = commit is null ? [] : FindDrops(commit).ToList();
        var best = views.Select(view => Complete(view, view.Result)).MinBy(placement => placement.Cost)!;
        if (commit is null && best.Cost >= StepPlacement.Wrong)
            best = RefineFault(best, position);

        // A known bug of one kind of request is the likeliest reason, however often it shows.
        if (best.Faults is [{ Request: not null } fault, ..] && IsListed(fault.ListedAs))
            return best with { Cost = best.Cost - StepPlacement.Wrong + StepPlacement.Approximate };
        if (commit is not { IsMixed: true } && best.Faults.All(one => IsListed(one.ListedAs)))
            return best;

        var races = FindRaces(step, commit, views).ToList();
        return (
            from view in views
            let all = FindListed(step, view).Concat(races).ToList()
            from trigger in all.Count > 1 ? all.Append(all.Aggregate((sum, one) => sum.Add(one))) : all
            let loose = Check(view.Rows, trigger)
            where loose.Fault is null
            select Complete(view, loose).Add(trigger.Cost, trigger.Faults))
            .Prepend(best).MinBy(placement => placement.Cost)!;

        StepPlacement Complete(View view, StepResult seen) =>
            AddMisses(StepPlacement.Of(step, commit, seen), view.Missed, position)
                .Add(drops.Count == 0 ? 0 : StepPlacement.Proven, drops);

        StepResult Check(RowSet rows, LooseKeys keys) => step.Check(rows, rows.With(commit?.Proposed ?? []), keys);
    }

    /// <summary>
    /// Lists the snapshots that a request may have read: one with all earlier commits, and others that omit some
    /// concurrent commits.
    /// </summary>
    private List<(List<int> Missed, RowSet Rows)> ListViews(ClientStep? step, int position, LoggedCommit? commit)
    {
        var open = Enumerable.Range(0, position).Where(at => MayMiss(step, commit, at)).ToList();
        var latest = open.TakeLast(MaxMissed).ToList();
        var subsets = Enumerable.Range(0, 1 << latest.Count)
            .Select(bits => latest.Where((_, bit) => ((bits >> bit) & 1) == 1).ToList())
            .Concat(open.SkipLast(MaxMissed).Select((_, from) => open[from..]));
        return [.. subsets.OrderBy(missed => missed.Count).Select(missed => (missed, Without(missed)))];

        RowSet Without(List<int> missed) => missed is [var first, ..]
            ? Enumerable.Range(first, position - first).Except(missed)
                .Aggregate(_states[first], (rows, at) => rows.With(_commits[at].Stored))
            : _states[position];
    }

    /// <summary>
    /// Checks whether a race may have hidden a commit from a request. Missing a write acknowledged before the request
    /// began is a stale read, not a race.
    /// </summary>
    private bool MayMiss(ClientStep? step, LoggedCommit? commit, int position)
    {
        var other = _commits[position];
        var isRival = step is null
            ? other.ClientKeys.Overlaps(commit!.ClientKeys)
            : step.Call.InvokeIndex < _spans[position].Before && other.ClientKeys.Any(step.Names)
                && (_senders[position].Exists(IsConcurrent) || IsInvisible(_states[position], other.Stored, position));
        return isRival && (other.Timestamp > commit?.Snapshot || Overtakes(commit, other)
            || _log.MayLandBelow(other, commit));

        // If an acknowledged sender exists, ignore indeterminate ones that ended earlier.
        bool IsConcurrent(ClientStep sender) => sender.Call.Index != step!.Call.Index
            && (sender.Call.CompleteIndex > step.Call.InvokeIndex || !_senders[position].Exists(one => one.Call.IsOk));
    }

    /// <summary>
    /// Names the known race that hid a commit from another request, or returns null. Looks for a faulty conflict check,
    /// then for lost locks.
    /// </summary>
    private string? FindReason(ClientStep? step, LoggedCommit? commit, int position)
    {
        var other = _commits[position];
        var reversed = commit?.Timestamp > other.Snapshot && Overtakes(commit, other)
            ? _senders[position].Where(sender => sender != step).Min(sender => Find(sender, other, commit))
            : null;
        var race = commit is null ? RaceReason.LateCommit : reversed ?? Find(step, commit, other);
        return race is not null ? StepEffects.Of(race) : commit!.Dropped.Concat(other.Dropped)
            .Where(one => one.Reason is DropReason.PrepareSkipped or DropReason.LockAborted)
            .Select(one => StepEffects.Of(one.Reason)).FirstOrDefault();

        RaceReason? Find(ClientStep? sender, LoggedCommit unaware, LoggedCommit missed) => RaceReasons.Find(
            _log.Replay,
            unaware,
            missed,
            sender?.Call.Function,
            missed.ClientKeys.Where(key => sender?.Names(key) ?? unaware.ClientKeys.Contains(key)),
            _states[position]);
    }

    private bool Overtakes(LoggedCommit? commit, LoggedCommit other) =>
        commit is { IsTwoPhase: false } && !other.IsTwoPhase && commit.Entries[0].Order < other.Entries[0].Order
        && _log.Replay.GroupOf(commit.Entries[0]) == _log.Replay.GroupOf(other.Entries[0]);

    private WrongStep Miss(ClientStep? step, LoggedCommit? commit, int missed) => new(
        null,
        FindReason(step, commit, missed) ?? StepEffects.Of(reason: null),
        () => $"It did not see the write of {_log.Replay.Describe(_commits[missed].Entries[0])}"
            + (_senders[missed].FindAll(one => one != step) is [var rival] ? $", sent as {rival}." : "."));

    /// <summary>
    /// Penalizes a request's candidate position in the commit order for each commit that it missed. A write without
    /// visible effect needs no race to excuse this, since it can be ordered earlier.
    /// </summary>
    private StepPlacement AddMisses(StepPlacement placement, List<int> missed, int position)
    {
        var (step, commit) = (placement.Step, placement.Commit);
        var isTraceless = commit is not null && IsInvisible(_states[position], commit.Stored, position);
        return missed.Aggregate(
            placement.Add(missed.Count == 0 ? 0 : StepPlacement.Proven),
            (sum, at) => FindReason(step, commit, at) is not null ? sum.Add(1, Miss(step, commit, at))
                : isTraceless ? sum.Add(StepPlacement.Deviating)
                : sum.Add(StepPlacement.Proven, Miss(step, commit, at)));
    }

    /// <summary>
    /// Lists the keys whose checks are relaxed, because a known bug affects this command on keys in their state.
    /// </summary>
    private IEnumerable<LooseKeys> FindListed(ClientStep step, View view) =>
        from trigger in view.Result.Fault is null ? [] : step.ListTriggers(view.Rows)
        where IsListed(trigger.Name)
        group trigger.Name by trigger.Owner into names
        select new LooseKeys([names.Key], [], Cost: 1, view.Result.Fault! with { ListedAs = names.First() });

    /// <summary>
    /// Lists the keys whose checks are relaxed because the Raft log proves a race. Either two transactions shared an
    /// id, or a commit landed between two reads of one request.
    /// </summary>
    private IEnumerable<LooseKeys> FindRaces(ClientStep step, LoggedCommit? commit, List<View> views)
    {
        var seen = views.ConvertAll(view => view.Rows);
        if (commit is { IsMixed: true } && views.Exists(view => view.Result.WrongReplies.IsEmpty))
        {
            yield return new LooseKeys(
                [.. commit.ClientKeys], [.. seen, .. commit.Proposed.Select(row => seen[0].With([row]))],
                StepPlacement.Mixed);
        }

        var late = views.SelectMany(view => view.Missed).Distinct()
            .Where(at => _commits[at].IsLate && !(_commits[at].Timestamp > commit?.Snapshot))
            .SelectMany(at => _commits[at].ClientKeys, (at, owner) => (At: at, Owner: owner))
            .Where(one => step.Names(one.Owner) && _states[one.At][one.Owner] != _states[one.At + 1][one.Owner])
            .ToList();
        if (late.Count == 0
            || (commit is null && step.ReportsChange && views.TrueForAll(one => one.Result.HasWrongRows)))
            yield break;
        var both = seen[^1].With(late.SelectMany(one => _commits[one.At].Stored).Where(row => row.Value is not null));
        var miss = Miss(step, commit, late[0].At);
        var shown = views.TrueForAll(view => view.Result is { HasWrongRows: true, Fault.Effect: StepEffects.Invented })
            ? miss with { Describe = () => $"{miss.Describe()} {views[0].Result.Fault!.Describe()}" }
            : miss;
        yield return new LooseKeys(late.ConvertAll(one => one.Owner), [.. seen, both], StepPlacement.Torn, shown);
    }

    /// <summary>
    /// Refines a wrong reply's label with evidence from the log: a failed write, a locked key or a stale value.
    /// </summary>
    private StepPlacement RefineFault(StepPlacement placement, int position)
    {
        var (step, fault) = (placement.Step!, placement.Faults[0]);
        var failed = WrongStepsExplanation.NameFailedWrite(fault.Request);
        if (fault.Effect == StepEffects.NothingStored && IsListed(failed)
            && _log.MayHaveFailed(step.Call.Key, new(step.Call.InvokeIndex, step.Call.CompleteIndex)))
            fault = fault with { ListedAs = failed };
        else if (fault.Effect == StepEffects.NotFound && _log.MayBeLocked(
            step.Call, owner => step.Names(owner) && _states[^1].ClientKeys.Contains(owner, StringComparer.Ordinal)))
            fault = fault with { Request = $"{fault.Request} that is locked" };
        else if (fault.Effect is StepEffects.WrongReply or StepEffects.Invented && !IsListed(fault.ListedAs)
            && _states.Take(position).TakeLast(2 * MaxMissed).Any(old =>
                step.Check(old, old, LooseKeys.None) is { Fault: null, IsApproximate: false, Deviations: [] }))
            fault = fault with { Request = null, Effect = StepEffects.Stale };
        return placement with { Faults = placement.Faults.SetItem(0, fault) };
    }

    /// <summary>
    /// A candidate read snapshot that omits some concurrent commits, with the result of checking a step against it.
    /// </summary>
    private sealed record View(List<int> Missed, RowSet Rows, StepResult Result);
}
