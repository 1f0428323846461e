using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Admin;
using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>
/// Compares two builds by running the admin table's sections on both. Admin calls affect the whole cluster, so every
/// replay needs new clusters, and all differences of a section are replayed together.
/// </summary>
internal sealed class AdminComparison(TwinPair pair, RequestTable table, TimeProvider time)
{
    /// <summary>
    /// The trials of a whole sequence. A difference is replayed on its own once two of them have shown it.
    /// </summary>
    private const int MaxTrials = 3;

    /// <summary>
    /// A sleep that lets background work finish, so that a replay does not depend on which build is faster.
    /// </summary>
    public static readonly Request Pause = new(Request.Sleep, "1500");

    private static readonly TimeSpan ShrinkLimit = TimeSpan.FromSeconds(60), MaxShrinking = TimeSpan.FromMinutes(2);

    private readonly TwinLedger _ledger = new([table]);
    private readonly List<(Suspect Suspect, TwinDifference Difference)> _found = [];
    private readonly Dictionary<string, TwinDifference> _corrected = new(StringComparer.Ordinal);
    private readonly List<string> _unconfirmed = [];
    private readonly HashSet<string> _oddLines = new(StringComparer.Ordinal);

    /// <summary>The first rows of the clusters that neither build can set up.</summary>
    private readonly HashSet<string> _unusable = new(StringComparer.Ordinal);

    /// <summary>The place of each replayed difference among those found, and a replay that shows it.</summary>
    private readonly List<(int At, Suspect Replayed)> _unshrunk = [];

    public DifferenceJudge Judge { get; init; } = new();

    public bool SendsAll { get; init; }

    /// <summary>
    /// Whether the sequences that restart nodes or omit a startup flag run even after the time budget expires.
    /// </summary>
    public bool SendsStarts { get; init; }

    public AddedRows Added { get; init; } = new([]);

    public ApprovedExamples Examples { get; init; } = new([]);

    public (LogKinds Baseline, LogKinds Candidate) Logs { get; init; } = (new(), new());

    public Action<string> Progress { get; init; } = _ => { };

    /// <summary>How far the comparison has got. Any thread may ask.</summary>
    public WorkShare Share { get; private set; } = new(0, "");

    /// <summary>Whether the candidate exits or hangs, so that further clusters would mostly wait for it.</summary>
    private bool HasFailedNode => Judge.HasFailedNode(pair) || _found.Exists(one => EndsCandidate(one.Suspect));

    public static bool ChangesState(Reply reply) =>
        !AdminRow.IsCall(reply.Sent) || (!AdminRow.IsRead(reply.Sent) && !reply.IsError);

    public async Task<TwinReport> RunAsync(TwinReport report, TimeSpan duration, CancellationToken stop)
    {
        var (began, sections) =
            (time.GetTimestamp(), AdminSequence.List(table, new SeededRandom(report.Seed), SendsAll));
        var (done, reached, late) = (0, 0, 0);
        await Examples.SendAsync(pair, [table], stop);
        foreach (var section in sections)
        {
            var isDue = !section.IsOptional || SendsAll || (SendsStarts && section.Tier == SectionTier.More);
            var isLate = (!isDue || HasFailedNode) && time.GetElapsedTime(began) >= duration;
            late += isLate ? 1 : 0;
            if (isLate || _unusable.Contains(NameCluster(section)))
                continue;
            Share = WorkShare.Of(done++, sections.Count - late, "admin clusters");
            var trial = await CompareAsync(section, stop);
            reached += section.IsOptional ? 0 : trial.Comparable;
        }

        await ShrinkAllAsync(stop);
        await Judge.ReplayExitsAsync(pair, stop);
        if (late > 0)
            _ledger.Omit($"admin: {late} of {sections.Count} clusters, for lack of time");
        var planned = sections.Where(one => !one.IsOptional).Sum(one => one.Sequence.Requests.Length);
        string[] starved = 2 * reached < planned ? [$"only {reached} of {planned} admin calls were answered"] : [];
        report = report with
        {
            Protocols = [.. _ledger.ListProtocols()],
            Differences = [.. _found.Select(one => one.Difference), .. _corrected.Values],
            Doubts = [.. _unconfirmed, .. starved],
            HasUnconfirmed = _unconfirmed.Count > 0,
            NotCompared = [.. _ledger.Omissions],
            Notes = [.. ListOddLines(minClusters: 2)],
        };
        var stored = $"admin: the base's answers were stored for {pair.CacheHits} of {done} clusters";
        return Judge.AddExits(pair.CacheHits > 0 ? report with { Notes = report.Notes.Add(stored) } : report, pair);
    }

    private static string NameCluster(AdminSequence section) =>
        $"{AdminRow.Start} {section.Sequence.Requests[0].Arguments}";

    private static bool EndsCandidate(Suspect suspect) => suspect is { Actual.IsLost: true, EndsBoth: false };

    /// <summary>Checks whether a change of state succeeded on only one build.</summary>
    private static bool Diverges(Suspect suspect) => suspect.Forks && !AdminRow.IsRead(suspect.Actual.Sent);

    private static bool Repeats(Suspect suspect, Trial trial, int at) => (trial.Differs(at) || trial.EndsBoth(at))
        && trial.Baseline[at].Matches(suspect.Expected) && trial.NameSymptom(at) == suspect.Symptom
        && SuspectList.CoverAllFields([new(trial, at)], suspect);

    private static bool Varies(Suspect suspect, Trial trial, int at) =>
        trial.Baseline.ElementAtOrDefault(at)?.Matches(suspect.Expected) != true;

    /// <summary>
    /// Checks whether reported differences of the same kind already name all that an approval of this one would. Values
    /// that vary are named only by their fields.
    /// </summary>
    private bool IsFound(Suspect suspect)
    {
        var same = _found.FindAll(one => one.Suspect.Kind == suspect.Kind);
        return same is not [] && (suspect.Actual.IsLost || same.Exists(one => ReplyChange.Varies(one.Difference))
            ? SuspectList.CoverAllFields(same.Select(one => one.Suspect), suspect)
            : !ListItems(suspect).Except(same.SelectMany(one => ListItems(one.Suspect)), StringComparer.Ordinal).Any());

        static IEnumerable<string> ListItems(Suspect one) => ReplyChange.ListItems(one, again: null);
    }

    private IEnumerable<string> ListOddLines(int minClusters) =>
        Logs.Baseline.Except(Logs.Candidate, minClusters).Select(kind => $"Only the base logs: {kind}").Concat(
            Logs.Candidate.Except(Logs.Baseline, minClusters).Select(kind => $"Only the candidate logs: {kind}"));

    private List<Suspect> ListSuspects(Trial trial)
    {
        var all = trial.Findings.Select(at => new Suspect(trial, at)).ToList();
        var end = all.Find(Diverges)?.At ?? int.MaxValue;

        // One side's exit may be seen a call earlier than the other's.
        return all.FindAll(one => one.At <= end && !IsFound(one) && Judge.FindKnownExit(one) is null
            && Judge.Corrected.FindFixed(one) is null
            && (one.EndsBoth || one.Actual.Exit is not { } exit
                || exit.Signature != trial.Baseline[^1].Exit?.Signature));
    }

    /// <summary>Sends one sequence, and repeats it on new clusters until its differences are decided.</summary>
    private async Task<Trial> CompareAsync(AdminSequence section, CancellationToken stop)
    {
        var trial = await pair.SendOrRecallAsync(section.Sequence, Logs, stop);
        if (trial.LacksBothClusters)
        {
            var what = $"admin: calls after {NameCluster(section)}, which cannot be set up: {trial.SetupFailure}";
            _unusable.Add(NameCluster(section));
            _ledger.Omit(what);
            Judge.Warn($"not compared: {what}");
            return trial;
        }

        // A kind of log line is named only if two clusters have it, and the base may time out by chance.
        var hasNewLogLines = !_oddLines.IsSupersetOf(ListOddLines(minClusters: 1));
        var hasBaseTimedOut = trial.Baseline[^1] is { IsLost: true, Exit: null };
        var needsRepeat = hasNewLogLines || hasBaseTimedOut || ListSuspects(trial) is not [];
        for (List<Trial> earlier = []; needsRepeat && earlier.Count + 1 < MaxTrials;)
        {
            var (last, first) = (trial, ListSuspects(trial).FirstOrDefault());
            Progress($"admin: repeating {section.Name} on new clusters{(first is null ? "" : $": {first.Symptom}")}");
            earlier.Add(last);
            trial = await pair.SendAsync(section.Sequence, stop);

            // A difference that two trials have shown is worth its own replays. It fails if those confirm it.
            var byRepeat = ListSuspects(trial).ToLookup(one => earlier.Exists(old => Repeats(one, old, one.At)));
            await ConfirmAsync([.. byRepeat[true]], stop);

            // The last trial may have ended before the place of a difference that only this one shows.
            var endedEarly = last.Baseline[^1].IsLost || ListSuspects(last).Exists(Diverges);
            var hasUnrepeated = endedEarly && byRepeat[false].Any(one => !IsFound(one));

            // One clean trial does not clear a difference, unless the base has then given the candidate's reply.
            var hasVanished = ListSuspects(last).Exists(one => !trial.Differs(one.At) && !Varies(one, trial, one.At));
            needsRepeat = hasUnrepeated || hasVanished;
        }

        _oddLines.UnionWith(ListOddLines(minClusters: 1));
        Record(section, trial);
        return trial;
    }

    private void Record(AdminSequence section, Trial trial)
    {
        _ledger.Count(trial);
        Added.Count(trial);
        Examples.Count(trial);
        RecordCorrected(trial);
        foreach (var suspect in ListSuspects(trial))
            _ledger.Dismiss(suspect, ReplayResult.NotRepeated);
        if (trial.Findings.Select(at => new Suspect(trial, at)).FirstOrDefault(Diverges) is { } fork)
            _ledger.Omit($"admin: {section.Name} after {fork.Actual.Sent.Name}, which only one side carried out");
        else if (Judge.FindKnownExit(new Suspect(trial, trial.Comparable)) is { } known)
            _ledger.Omit($"admin: {section.Name} after {trial.Baseline[^1].Sent.Name}: {known} ends both nodes");
        else if (trial.Baseline[^1] is { IsLost: true } lost)
            _ledger.Omit($"admin: {section.Name} after {lost.Sent.Name}, to which the base gave {lost.Text}");
    }

    /// <summary>Keeps one example of the replies that each fix corrects. It needs no replay.</summary>
    private void RecordCorrected(Trial trial)
    {
        foreach (var suspect in trial.Findings.Select(at => new Suspect(trial, at)))
        {
            if (Judge.Corrected.FindFixed(suspect) is { } id && !_corrected.ContainsKey(id))
                _corrected[id] = DescribeUnshrunk(suspect with { Opinion = new() { Fixes = id } });
        }
    }

    /// <summary>Describes a difference by the requests before it that changed state.</summary>
    private TwinDifference DescribeUnshrunk(Suspect suspect)
    {
        var rows = suspect.Sequence.Requests.Take(suspect.At + 1)
            .Where((_, at) => at == suspect.At || ChangesState(suspect.Trial.Baseline[at]));
        return Judge.Describe(suspect, again: null) with
        {
            Requests = [.. PasteText.Format(suspect.Sequence with { Requests = [.. rows] })],
            Reproduction = null,
        };
    }

    /// <summary>
    /// Confirms suspected differences by replay. The first attempt repeats only the earlier requests that changed
    /// state; the second repeats them all.
    /// </summary>
    private async Task ConfirmAsync(List<Suspect> repeated, CancellationToken stop)
    {
        if (repeated is not [{ Trial: var trial }, ..])
            return;
        await AddUnreplayedAsync(repeated, stop);
        await ReplayAsync(ListOpen(), at => ChangesState(trial.Baseline[at]), stop);
        var open = await ReplayAsync(ListOpen(), _ => true, stop);
        _unconfirmed.AddRange(open.Select(one => $"{one.Cause}, in too few replays to be sure"));
        await AddUnreplayedAsync(repeated, stop);

        List<Suspect> ListOpen() =>
        [
            .. repeated.Where(one => !IsFound(one))
                .DistinctBy(one => (one.Kind, string.Concat(one.Changes.Select(change => change.Field)))),
        ];
    }

    /// <summary>Adds what needs no replay: new calls, approved changes, and more items of a failing change.</summary>
    private async Task AddUnreplayedAsync(List<Suspect> repeated, CancellationToken stop)
    {
        foreach (var suspect in repeated.Where(one => !IsFound(one)))
        {
            var difference = DescribeUnshrunk(await AssessAsync(suspect, stop));
            if (difference.Direction == Direction.New || Judge.IsApproved(difference)
                || (difference.IsForReview && _found.Exists(one => one.Suspect.Kind == suspect.Kind
                    && !Judge.IsApproved(one.Difference))))
                _found.Add((suspect, difference));
        }
    }

    /// <summary>Returns the differences that have recurred, but neither often enough nor on the base.</summary>
    private async Task<List<Suspect>> ReplayAsync(
        List<Suspect> suspects, Func<int, bool> isNeeded, CancellationToken stop)
    {
        if (suspects is not [.., var last])
            return [];
        var (requests, places, isRested) = (new List<Request>(), new Dictionary<int, int>(), true);
        foreach (var (at, request) in last.Sequence.Requests.Take(last.At + 1).Index())
        {
            var isSuspect = suspects.Exists(one => one.At == at);
            if (isSuspect && !isRested)
                requests.Add(Pause);
            places[at] = requests.Count;
            if (isSuspect || isNeeded(at))
                requests.Add(request);
            isRested = (isRested || isSuspect) && !ChangesState(last.Trial.Baseline[at]);
        }

        // Two trials have shown each difference, but only the replays have the pause, so one hit is carried over.
        var all = suspects.ConvertAll(one => (Suspect: one, Found: BeginCount(one), Shown: one.Trial));
        for (var count = 1; all.Exists(one => one.Found.Base!.Value.Shown == 0 && Rule.NeedsTrial(one.Found)); count++)
        {
            Progress($"admin: replay {count}; differences: {all.Count}");
            var replay = await pair.SendAsync(last.Sequence with { Requests = [.. requests] }, stop);
            all = all.ConvertAll(one =>
            {
                var (at, found) = (places[one.Suspect.At], one.Found);
                var isHit = Repeats(one.Suspect, replay, at);
                var theirs = found.Base!.Value.Add(Varies(one.Suspect, replay, at));
                found = found with { Candidate = found.Candidate.Add(isHit), Base = theirs };
                return (one.Suspect, found, isHit ? replay : one.Shown);
            });
            foreach (var (suspect, _, trial) in all.Where(
                one => Rule.Decide(one.Found) == Ruling.Worse && !IsFound(one.Suspect)))
                await AddProvenAsync(suspect, trial, places[suspect.At], stop);

            // What is proven has been announced, so later replays cannot take it back.
            all.RemoveAll(one => Rule.Decide(one.Found) == Ruling.Worse);
        }

        return [.. all.Where(one => Rule.Decide(one.Found) == Ruling.Undecided).Select(one => one.Suspect)
            .Where(one => Judge.Fails(Judge.Describe(one, again: null)))];
    }

    /// <param name="at">The place of the suspect's request in the replay.</param>
    private async Task AddProvenAsync(Suspect suspect, Trial replay, int at, CancellationToken stop)
    {
        var judged = await AssessAsync(suspect, stop);
        var replayed = new Suspect(replay with { Sequence = replay.Sequence.Take(at + 1) }, at);

        // Shrinking is time-limited, so the approval line comes from the unshrunk section to stay stable.
        var difference = Show(Judge.Describe(judged, replay.Candidate[at]), replayed);
        _unshrunk.Add((_found.Count, replayed));
        _found.Add((suspect, difference));
        if (Judge.Fails(difference))
            Judge.Proven?.Invoke(difference);
    }

    private async Task<Suspect> AssessAsync(Suspect suspect, CancellationToken stop) => suspect with
    {
        Opinion = await Judge.AssessAsync(suspect, stop),
        IsOfOldOperation = _ledger.HasBaseServed(suspect),
    };

    /// <summary>Describes a difference by another example, and keeps how it was judged.</summary>
    private TwinDifference Show(TwinDifference whole, Suspect example) => Judge.Describe(example, again: null) with
    {
        Requests = [.. PasteText.Format(example.Sequence.Without(row => row == Pause))],
        Wrong = whole.Wrong,
        Severity = whole.Severity,
        Returns = whole.Returns,
        Direction = whole.Direction,
        Subject = whole.Subject,
        Items = whole.Items,
        Approval = whole.Approval,
    };

    /// <summary>Shrinks one example of each change. That comes last, so that it delays no other proof.</summary>
    private async Task ShrinkAllAsync(CancellationToken stop)
    {
        var (began, lines) = (time.GetTimestamp(), new List<ApprovalLine>());
        foreach (var (at, replayed) in _unshrunk)
        {
            var (suspect, whole) = _found[at];
            if (whole.Line is { } line && lines.Exists(line.IsSameChange))
                continue;
            lines.AddRange(whole.Line is { } own ? [own] : []);
            var left = MaxShrinking - time.GetElapsedTime(began);
            var shrunk = await ShrinkAsync(replayed, left < ShrinkLimit ? left : ShrinkLimit, stop);
            _found[at] = (suspect, Show(whole, shrunk));
            if (Judge.Fails(whole))
                Judge.Proven?.Invoke(_found[at].Difference);
        }
    }

    /// <summary>Replays of an exit are slow, and only a listed bug ends an unchanged node by chance.</summary>
    private TriedFinding BeginCount(Suspect suspect) => new(
        suspect.Severity,
        suspect.Actual.Exit is { } exit && KnownExits.Find(exit, Judge.Known) is null
            ? EvidenceThreshold.Loss
            : EvidenceThreshold.Call,
        new(1, 1),
        new Tally(0, 1));

    /// <summary>
    /// Removes requests that the difference does not need. Each attempt starts new clusters, so the likeliest
    /// reductions come first.
    /// </summary>
    private async Task<Suspect> ShrinkAsync(Suspect suspect, TimeSpan limit, CancellationToken stop)
    {
        var (began, original) = (time.GetTimestamp(), suspect);
        await TryAsync((_, _) => false);
        await TryAsync((row, _) => !AdminRow.IsCall(row));
        await TryAsync((row, _) => !AdminRow.IsCall(row) || row.Operation.Contains("Admin.", StringComparison.Ordinal));
        foreach (var stays in Shrinking.ListTries(() => ListMiddle().Count))
            await TryAsync((_, at) => stays(at));
        return suspect;

        List<Request> ListMiddle() => [.. suspect.Sequence.Requests.Skip(1).SkipLast(1).Where(row => row != Pause)];

        async Task TryAsync(Func<Request, int, bool> stays)
        {
            var (rows, kept) = (suspect.Sequence.Requests, ListMiddle().Where(stays).ToList());
            if (kept.Count == ListMiddle().Count || time.GetElapsedTime(began) > limit)
                return;
            Progress($"admin: shrinking {original.Symptom}; trying {kept.Count + 2} rows");
            var fewer = suspect.Sequence with { Requests = [rows[0], .. kept, Pause, rows[^1]] };
            var found = new Suspect(await pair.SendAsync(fewer, stop), kept.Count + 2);
            if (found.Trial.Findings.Contains(found.At) && found.HasCauseOf(original))
                suspect = SuspectList.CoverAllFields([found], original) ? found : suspect;
        }
    }
}
