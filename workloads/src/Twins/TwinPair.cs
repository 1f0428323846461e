using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>Sends sequences to both sides, each time on unused names, and replays and shrinks differences.</summary>
internal sealed class TwinPair(ITwin baseline, ITwin candidate, TimeProvider time)
{
    /// <summary>A replay gives up after this many requests without the difference.</summary>
    private const int MaxFruitlessRequests = 300;

    private static readonly TimeSpan ShrinkLimit = TimeSpan.FromSeconds(20);

    private int _spaces;

    public async Task<Trial> SendAsync(RequestSequence sequence, CancellationToken stop)
    {
        var space = Placeholders.FormatNamespace(++_spaces);
        var replies = await Task.WhenAll(
            baseline.SendAsync(sequence, space, stop), candidate.SendAsync(sequence, space, stop));
        await DiscardAfterLossAsync(sequence.Route, replies);
        return new Trial(sequence, replies[0], replies[1]);
    }

    /// <summary>Faster than one by one, but a difference or a loss may be the doing of another sequence.</summary>
    public async Task<List<Trial>> SendTogetherAsync(IEnumerable<RequestSequence> direct, CancellationToken stop)
    {
        var batch = direct.Select(sequence => (sequence, Placeholders.FormatNamespace(++_spaces))).ToList();
        if (batch is [])
            return [];
        var replies =
            await Task.WhenAll(baseline.SendTogetherAsync(batch, stop), candidate.SendTogetherAsync(batch, stop));
        await DiscardAfterLossAsync(Route.Direct, replies.SelectMany(side => side));
        return [.. batch.Select((one, at) => new Trial(one.sequence, replies[0][at], replies[1][at]))];
    }

    public Task RenewAsync() => Task.WhenAll(baseline.DiscardAsync(), candidate.DiscardAsync());

    /// <summary>
    /// A sign test: the candidate must depart from the expected reply so many times before the baseline does once.
    /// If both draw their replies alike, the chance of that is at most one in two to that power.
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

        return hits == times ? ReplayResult.Repeated : ReplayResult.NotRepeated;
    }

    /// <summary>Removes the other nodes, then requests, then transactions and scripts, while it differs.</summary>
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
    /// Finds the first request after which the final reads differ. The read that showed the difference does not count,
    /// nor does one that is known to differ, because such a read may itself be what changed.
    /// </summary>
    public async Task<string?> FindWriterAsync(Suspect suspect, IEnumerable<Suspect> known, CancellationToken stop)
    {
        var doubted = known.Where(one => one.Writer is null).Append(suspect).Select(one => one.Actual.Sent.Operation);
        var reads = suspect.Sequence.FinalReads.RemoveAll(read => doubted.Contains(read.Operation));
        for (var count = 0; count <= suspect.At + 1 && !reads.IsEmpty; count++)
        {
            var writes = suspect.Sequence.Requests[..count];
            var trial = await SendAsync(suspect.Sequence with { Requests = [.. writes, .. reads] }, stop);
            if (Enumerable.Range(count, reads.Length)
                .Any(at => trial.Differs(at) && !(trial.Baseline[at].IsError && trial.Candidate[at].IsError)))
                return writes.LastOrDefault()?.Operation;
        }

        return null;
    }

    /// <summary>A node that gave no answer may be stuck. Both are replaced, so that they keep equal contents.</summary>
    private Task DiscardAfterLossAsync(Route route, IEnumerable<List<Reply>> replies) =>
        replies.Any(side => side is [.., { IsLost: true }])
            ? Task.WhenAll(baseline.DiscardAsync(route), candidate.DiscardAsync(route))
            : Task.CompletedTask;
}
