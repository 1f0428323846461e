using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>
/// Concurrently replays, on the same clusters, request sequences whose replies differed only in a batch.
/// </summary>
internal sealed class OverlapCheck(TwinPair pair, TwinLedger ledger)
{
    /// <summary>
    /// The thresholds for confirming or dismissing a difference between builds on replay. They count batches rather
    /// than replies, because one stall affects many replies.
    /// </summary>
    private static readonly int Hits = EvidenceThreshold.Request.MinSightings, MaxMisses = 2;

    private const int MaxSuspects = 4, Copies = 4, Neighbours = 8;

    private readonly HashSet<RequestTable> _doubted = [];

    /// <param name="suspects">
    /// The differences between batched replies (as candidate) and isolated replies (as baseline).
    /// </param>
    public async Task RepeatAsync(List<Suspect> suspects, List<RequestSequence> batch, CancellationToken stop)
    {
        suspects.ForEach(ledger.RecordUnrepeated);
        var open = suspects.Where(one => !_doubted.Contains(one.Sequence.Table))
            .OrderBy(one => one.Sequence.Requests.Length).Take(MaxSuspects).ToList();
        if (open is [])
            return;
        var first = batch.IndexOf(open[0].Sequence);
        var beside = batch.Skip(first - (Neighbours / 2)).Take(Neighbours).Where(one => !TwinSchedule.IsLarge(one));
        List<RequestSequence> round =
            [.. open.SelectMany(one => Enumerable.Repeat(one.Sequence, Copies)), .. beside];
        var (hits, misses) = (new List<Suspect>(), 0);
        while (open.Count > 0 && misses < MaxMisses + hits.Count)
        {
            var trials = await pair.SendTogetherAsync(round, usesStore: false, stop);
            if (trials.Exists(trial => trial.HasLoss))
                return;
            open.RemoveAll(one => trials.Exists(trial => Departs(one, trial.Sequence, trial.Baseline)));
            hits.RemoveAll(one => !open.Contains(one));
            var hit = open.Find(one => trials.Exists(trial => Departs(one, trial.Sequence, trial.Candidate)));
            misses = hit is null ? misses + 1 : 0;
            hits.AddRange(hit is null ? [] : [hit]);
            if (hits.Count == Hits / 2)
                await pair.CatchUpAsync(round[0].Route, stop);
            if (hits.Count < Hits)
                continue;
            _doubted.Add(hits[0].Sequence.Table);
            ledger.Doubt(hits[0], "repeatedly beside other requests, but not alone");
            return;
        }
    }

    /// <summary>
    /// Finds the first reply that changes when a sequence runs alongside others. Returns null if there is none or load
    /// can explain it.
    /// </summary>
    public static Suspect? FindDeparture(Trial alone, List<Reply> together)
    {
        var trial = new Trial(alone.Sequence, alone.Baseline, together);
        return trial.Findings.Take(1).Where(at => !together[at].MayBeFromLoad).Select(at => new Suspect(trial, at))
            .FirstOrDefault();
    }

    private static bool Departs(Suspect suspect, RequestSequence sequence, List<Reply> replies) =>
        sequence == suspect.Sequence && FindDeparture(suspect.Trial, replies) is not null;
}
