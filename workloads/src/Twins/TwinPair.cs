using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>Sends sequences to both builds, each in a fresh namespace, and replays and shrinks differences.</summary>
internal sealed class TwinPair(ITwin baseline, ITwin candidate, TimeProvider time)
{
    /// <summary>A replay gives up after this many requests without the difference.</summary>
    private const int MaxFruitlessRequests = 300;

    /// <summary>The latest sequences of a topology with which new clusters are made used ones.</summary>
    private const int MaxPast = 2000;

    private static readonly TimeSpan ShrinkLimit = TimeSpan.FromSeconds(20);

    private readonly HashSet<string> _baselineExits = new(StringComparer.Ordinal);
    private readonly List<(NodeError Exit, RequestSequence? Sequence)> _candidateExits = [];

    /// <summary>The sequences, by topology, that the baseline skipped because its replies were cached.</summary>
    private readonly Dictionary<Route, List<(RequestSequence, string)>> _skipped = [];

    private readonly Dictionary<Route, ImmutableList<RequestSequence>> _past = [];

    private int _spaces;

    public StoredAnswers? Stored { get; init; }

    /// <summary>The number of sequences that matched cached baseline replies.</summary>
    public int CacheHits { get; private set; }

    /// <summary>The first request at which only the candidate stopped answering, without an exit.</summary>
    public Suspect? Hang { get; private set; }

    public FailedDecryptions Decryptions { get; } = new();

    public string LastNamespace => Placeholders.FormatNamespace(_spaces);

    /// <summary>
    /// The node exits seen only on the candidate build. Each has its request sequence if no other was sent
    /// concurrently.
    /// </summary>
    public IEnumerable<(NodeError Exit, RequestSequence? Sequence)> CandidateExits =>
        _candidateExits.ExceptBy(_baselineExits, one => one.Exit.Signature, StringComparer.Ordinal);

    public async Task<Trial> SendAsync(RequestSequence sequence, CancellationToken stop)
    {
        if (_skipped.ContainsKey(sequence.Route) && TwinSchedule.Flushes(sequence))
            await DiscardAsync(sequence.Route);
        var trial = await SendToBothAsync(sequence, stop);
        var hasExit = RecordExits(trial);
        if (!hasExit)
            await RecordHangAsync([trial], stop);
        if (hasExit || trial.HasLoss)
            await DiscardAsync(sequence.Route);
        return trial;
    }

    /// <summary>Adds a sequence that both builds have answered to the past of its clusters.</summary>
    public void Remember(Trial trial)
    {
        var past = ListPast(trial.Sequence.Route);
        if (!trial.HasLoss && !TwinSchedule.Flushes(trial.Sequence) && !TwinSchedule.IsLarge(trial.Sequence))
            _past[trial.Sequence.Route] = (past.Count < MaxPast ? past : past.RemoveAt(0)).Add(trial.Sequence);
    }

    public ImmutableList<RequestSequence> ListPast(Route route) => _past.GetValueOrDefault(route, []);

    /// <summary>Replays a difference on new clusters that are first sent the past of those which showed it.</summary>
    public async Task<ReplayResult> ReplayOnUsedAsync(Suspect suspect, int times, CancellationToken stop)
    {
        if (suspect.Past.IsEmpty)
            return ReplayResult.NotRepeated;
        await SendTogetherAsync(suspect.Past, usesStore: false, stop);
        return await ReplayAsync(suspect, times, stop);
    }

    /// <summary>
    /// Sends a sequence that starts its own cluster. The baseline is skipped if the candidate's replies and kinds of
    /// log line match the cache.
    /// </summary>
    public async Task<Trial> SendOrRecallAsync(
        RequestSequence sequence, (LogKinds Baseline, LogKinds Candidate) logs, CancellationToken stop)
    {
        var id = StoredAnswers.Identify(sequence);
        if (Stored?.Has(id) != true)
            return Keep(await SendAsync(sequence, stop));
        var space = Placeholders.FormatNamespace(++_spaces);
        var now = await candidate.SendAsync(sequence, space, stop);
        var isStored = Stored.Matches(id, now, logs.Candidate.Latest);
        if (isStored)
            logs.Baseline.AddLatestOf(logs.Candidate);
        CacheHits += isStored ? 1 : 0;
        var trial = new Trial(sequence, isStored ? now : await baseline.SendAsync(sequence, space, stop), now);
        RecordExits(Decryptions.Add(trial));
        return Keep(trial);

        // Do not cache a timeout or exit: it may be chance, and would hide a candidate that always has it.
        Trial Keep(Trial done)
        {
            if (!done.Baseline.Exists(reply => reply.IsLost))
                Stored?.Add(id, done.Baseline, logs.Baseline.Latest);
            return done;
        }
    }

    /// <summary>
    /// Sends sequences concurrently, so one may cause a difference or lost reply in another. Cached sequences are not
    /// sent to the baseline; if the candidate differs from the cache, the trial has no baseline replies.
    /// </summary>
    /// <param name="sequences">The sequences, which must share a cluster topology.</param>
    /// <param name="usesStore">Whether to use the cache. Pass false if the replies vary by design.</param>
    public async Task<List<Trial>> SendTogetherAsync(
        IReadOnlyList<RequestSequence> sequences, bool usesStore, CancellationToken stop)
    {
        var (store, route) = (usesStore ? Stored : null, sequences[0].Route);
        var batch = sequences.Select(sequence => (sequence, Placeholders.FormatNamespace(++_spaces))).ToList();
        var ids = batch.ConvertAll(one => store is null ? 0 : StoredAnswers.Identify(one.sequence));
        var asked = batch.Where((_, at) => store?.Has(ids[at]) != true).ToList();
        var replies = await Task.WhenAll(
            asked is [] ? Task.FromResult<List<Reply>[]>([]) : baseline.SendTogetherAsync(asked, stop),
            candidate.SendTogetherAsync(batch, stop));
        var (trials, next) = (new List<Trial>(), 0);
        foreach (var (at, now) in replies[1].Index())
        {
            var old = store?.Has(ids[at]) != true ? replies[0][next++] : store.Matches(ids[at], now) ? now : [];
            CacheHits += old == now ? 1 : 0;
            trials.Add(Decryptions.Add(new(sequences[at], old, now)));
        }

        if (batch.Where((_, at) => store?.Has(ids[at]) == true).ToList() is [_, ..] skipped)
            _skipped[route] = [.. _skipped.GetValueOrDefault(route, []), .. skipped];
        var hasExit = RecordExits(trial: null);
        if (!hasExit)
            await RecordHangAsync(trials, stop);
        if (hasExit || trials.Exists(trial => trial.HasLoss))
        {
            await DiscardAsync(route);
            return trials;
        }

        foreach (var (id, trial) in ids.Zip(trials).Where(one => store?.Has(one.First) == false && one.Second.IsEqual))
            store!.Add(id, trial.Baseline);
        return trials;
    }

    public async Task RenewAsync()
    {
        await Task.WhenAll(baseline.DiscardAsync(), candidate.DiscardAsync());
        _skipped.Clear();
        RecordExits(trial: null);
    }

    /// <summary>Discards both builds' clusters of a topology, so that their contents stay equal.</summary>
    public async Task DiscardAsync(Route route)
    {
        await Task.WhenAll(baseline.DiscardAsync(route), candidate.DiscardAsync(route));
        _skipped.Remove(route);
        RecordExits(trial: null);
    }

    /// <summary>
    /// Replays a difference as a sign test: the candidate must deviate from the expected reply <c>times</c> times
    /// before the baseline does once. For identical builds, that has a probability of at most 2^-times.
    /// </summary>
    public async Task<ReplayResult> ReplayAsync(Suspect suspect, int times, CancellationToken stop)
    {
        var maxMisses = Math.Max(2, MaxFruitlessRequests / suspect.Sequence.Requests.Length);
        var (hits, misses) = (0, 0);
        while (hits < times && misses < maxMisses)
        {
            var trial = await SendAsync(suspect.Sequence, stop);
            if (trial.Baseline.ElementAtOrDefault(suspect.At)?.Matches(suspect.Expected) != true)
                return ReplayResult.BaselineVaries;
            var isHit = trial.Findings.Contains(suspect.At)
                && trial.Candidate[suspect.At].IsLost == suspect.Actual.IsLost;
            (hits, misses) = isHit ? (hits + 1, 0) : (hits, misses + 1);
        }

        if (hits < times)
            return ReplayResult.NotRepeated;
        return await CatchUpAsync(suspect.Sequence.Route, stop)
            ? await ReplayAsync(suspect, times, stop)
            : ReplayResult.Repeated;
    }

    /// <summary>
    /// Sends the baseline the request sequences whose replies came from the cache, since later replies may depend on
    /// their data. Returns whether there were any.
    /// </summary>
    public async Task<bool> CatchUpAsync(Route route, CancellationToken stop)
    {
        if (!_skipped.Remove(route, out var skipped))
            return false;
        if ((await baseline.SendTogetherAsync(skipped, stop)).Any(replies => replies is [.., { IsLost: true }]))
            await DiscardAsync(route);
        return true;
    }

    /// <summary>
    /// Minimizes a difference by removing extra nodes, then requests, then transaction and script wrappers.
    /// </summary>
    public async Task<Suspect> ShrinkAsync(Suspect suspect, CancellationToken stop)
    {
        var began = time.GetTimestamp();
        if (suspect.Sequence.Route != Route.Direct)
            suspect = (await SendAsync(suspect.Sequence with { Route = Route.Direct }, stop)).Find(suspect) ?? suspect;
        await TryAsync(suspect.Sequence.Requests.Where((request, at) => at == suspect.At || request.IsSleep));

        // Without its pause, a sequence would measure which side is faster.
        foreach (var stays in Shrinking.ListTries(() => suspect.Sequence.Requests.Length))
            await TryAsync(suspect.Sequence.Requests.Where((row, at) => stays(at) || at == suspect.At || row.IsSleep));
        var needed = suspect.Sequence.Requests.SkipWhile(request => request.IsSleep);
        await TryAsync(needed.Select(request => request with { Inside = null }));
        return suspect;

        async Task TryAsync(IEnumerable<Request> requests)
        {
            var smaller = suspect.Sequence with { Requests = [.. requests] };
            if (smaller.Requests.SequenceEqual(suspect.Sequence.Requests) || time.GetElapsedTime(began) > ShrinkLimit)
                return;
            suspect = (await SendAsync(smaller, stop)).Find(suspect) ?? suspect;
        }
    }

    /// <summary>
    /// Adds the first request after which the builds' stored data differs. Avoids read commands already seen to
    /// differ, since their own behavior may have changed.
    /// </summary>
    public async Task<Suspect> AddWriterAsync(Suspect suspect, IEnumerable<Suspect> known, CancellationToken stop)
    {
        var doubted = known.Where(one => one.Writer is null).Append(suspect).Select(one => one.Actual.Sent.Operation);
        var reads = suspect.Sequence.FinalReads.RemoveAll(read => doubted.Contains(read.Operation));
        for (var count = 0; count <= suspect.At + 1 && !reads.IsEmpty; count++)
        {
            var writes = suspect.Sequence.Requests[..count];
            var trial = await SendAsync(suspect.Sequence with { Requests = [.. writes, .. reads] }, stop);
            if (Enumerable.Range(count, reads.Length)
                .Any(at => trial.Differs(at) && !(trial.Baseline[at].IsError && trial.Candidate[at].IsError)))
                return suspect with { Writer = writes.LastOrDefault()?.Operation, FollowsWriter = count <= suspect.At };
        }

        return suspect with { Writer = null };
    }

    private async Task<Trial> SendToBothAsync(RequestSequence sequence, CancellationToken stop)
    {
        var space = Placeholders.FormatNamespace(++_spaces);
        var replies = await Task.WhenAll(
            baseline.SendAsync(sequence, space, stop), candidate.SendAsync(sequence, space, stop));
        return Decryptions.Add(new(sequence, replies[0], replies[1]));
    }

    /// <summary>
    /// Records a hang if only the candidate times out again on a retry; load can explain one timeout.
    /// </summary>
    private async Task RecordHangAsync(List<Trial> trials, CancellationToken stop)
    {
        if (Hang is not null || trials.Exists(trial => trial.Baseline is [.., { IsLost: true }])
            || trials.Find(trial => trial.Candidate is [.., { IsTimeout: true }]) is not { Sequence: var sequence }
            || sequence.Table.Protocol == RequestTable.Admin)
            return;
        var again = await SendToBothAsync(sequence, stop);
        if (!RecordExits(again) && again is { Baseline: [.., { IsLost: false }], Candidate: [.., { IsTimeout: true }] })
            Hang = new(again, again.Candidate.Count - 1);
    }

    /// <summary>
    /// Records both builds' node exits, and returns whether there were any. If one sequence stops both builds, the exit
    /// counts as shared even if the messages differ.
    /// </summary>
    private bool RecordExits(Trial? trial)
    {
        var (old, now) = (List(baseline, trial?.Baseline), List(candidate, trial?.Candidate));

        // Timing decides whether an early exit is seen as a refused start.
        var shared = now.Where(exit => trial is not null && (old.Count > 0 || trial.Baseline.Exists(reply =>
            ReplyJson.Format(reply.Raw).Contains(ReplyJson.Escape(exit.Signature), StringComparison.Ordinal))));
        _baselineExits.UnionWith(old.Concat(shared).Select(exit => exit.Signature));
        _candidateExits.AddRange(now.Select(exit => (exit, trial?.Sequence.Take(trial.Candidate.Count))));
        return old.Count + now.Count > 0;

        static List<NodeError> List(ITwin side, List<Reply>? replies) =>
            [.. side.TakeExits(), .. (replies ?? []).Select(reply => reply.Exit).OfType<NodeError>()];
    }
}
