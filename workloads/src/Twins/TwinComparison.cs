using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>Sends the tables to two clusters, and reports the differences that two new clusters repeat.</summary>
internal sealed class TwinComparison(TwinPair pair, IReadOnlyList<RequestTable> tables, TimeProvider time)
{
    /// <summary>Together, a chance of one in a million for a reply that is random on both sides.</summary>
    private const int FirstReplays = 4, FinalReplays = 16;

    /// <summary>Each replay of a crash or a hang takes seconds.</summary>
    private const int FirstLossReplays = 1, FinalLossReplays = 2;

    private const int MaxCausesPerSymptom = 3, BatchSize = 32;

    /// <summary>Larger clusters that keep failing would take all the time.</summary>
    private const int MaxRouteLosses = 2;

    private static readonly TimeSpan MaxOvertime = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromSeconds(10);

    private readonly List<Suspect> _suspects = [];
    private readonly HashSet<Request> _unanswered = [];
    private readonly Dictionary<Route, int> _losses = [];
    private readonly TwinLedger _ledger = new(tables);

    /// <summary>Operations that are never sent, with the known issue that says so.</summary>
    public ILookup<string, string> Avoided { get; init; } = Array.Empty<string>().ToLookup(name => name);

    /// <summary>Whether derived sequences follow the rows as they are written.</summary>
    public bool Derives { get; init; }

    /// <summary>The protocols that get most of the time.</summary>
    public IReadOnlyCollection<string> Touched { get; init; } = [];

    public DifferenceJudge Judge { get; init; } = new();

    public AddedRows Added { get; init; } = new([]);

    public Action<string> Progress { get; init; } = _ => { };

    /// <summary>Sends every row once, and then goes on until the time is up.</summary>
    public async Task<TwinReport> RunAsync(TwinReport report, TimeSpan duration, CancellationToken stop)
    {
        var doubts = new List<string>();
        var schedule = new TwinSchedule(tables, report.Seed) { Derives = Derives, Touched = Touched };
        if (!await ExploreAsync(schedule, duration, stop))
            doubts.Add("the time ran out before every row was sent");
        if (_suspects.Count > 0)
        {
            Progress($"Replaying on two new clusters; differences: {_suspects.Count}");
            await pair.RenewAsync();
        }

        var confirmed = new List<(string Kind, TwinDifference Difference)>();
        foreach (var suspect in _suspects)
        {
            var replays = suspect.Actual.IsLost ? FinalLossReplays : FinalReplays;
            var result = await pair.ReplayAsync(suspect, replays, stop);
            if (result == ReplayResult.Repeated)
                confirmed.Add((suspect.Writer ?? suspect.Kind, await DescribeAsync(suspect, stop)));
            else if (result == ReplayResult.NotRepeated && !suspect.Actual.IsLost)
                doubts.Add($"{suspect.Cause}, repeatedly, but not on new clusters");
            else
                _ledger.Dismiss(suspect, result);
        }

        if (_ledger.IsCandidateErratic)
            doubts.Add($"the {report.Candidate} node often gave other answers that replays did not repeat");
        return report with
        {
            Protocols = [.. _ledger.ListProtocols()],
            Differences =
            [
                .. confirmed.OrderByDescending(one => one.Difference.Wrong is not null)
                    .DistinctBy(one => (one.Kind, one.Difference.Cause)).Select(one => one.Difference),
            ],
            Doubts = [.. doubts, .. _ledger.ListDoubts()],
            NotCompared = [.. _ledger.Omissions, .. schedule.ListOmissions()],
        };
    }

    private async Task<TwinDifference> DescribeAsync(Suspect suspect, CancellationToken stop)
    {
        var again = suspect.Actual.IsLost ? null : await pair.SendAsync(suspect.Sequence, stop);
        return await Judge.DescribeAsync(suspect, again?.Candidate.ElementAtOrDefault(suspect.At), stop);
    }

    private async Task<bool> ExploreAsync(TwinSchedule schedule, TimeSpan duration, CancellationToken stop)
    {
        var (began, nextProgress) = (time.GetTimestamp(), ProgressInterval);
        var isComplete = await CompareUntilAsync(schedule.ListRequired(), duration + MaxOvertime);
        await CompareUntilAsync(schedule.ListFurther(), duration);
        return isComplete;

        async Task<bool> CompareUntilAsync(IEnumerable<RequestSequence> sequences, TimeSpan end)
        {
            using var batches = sequences.Chunk(BatchSize).GetEnumerator();
            while (time.GetElapsedTime(began) is var elapsed && elapsed < end)
            {
                if (!batches.MoveNext())
                    return true;
                if (elapsed >= nextProgress)
                {
                    nextProgress = elapsed + ProgressInterval;
                    Progress($"{elapsed.TotalSeconds:0} s: {_ledger.Equal} equal replies");
                }

                foreach (var sequence in await ScreenAsync(batches.Current, stop))
                {
                    if (_losses.GetValueOrDefault(sequence.Route) < MaxRouteLosses)
                        await CompareAsync(sequence, stop);
                }
            }

            return false;
        }
    }

    /// <summary>
    /// Sends the derived sequences for a single node together, and counts those with equal replies. All others are
    /// returned, to be sent alone, so overlapping requests never cause a finding or a doubt.
    /// </summary>
    private async Task<List<RequestSequence>> ScreenAsync(RequestSequence[] batch, CancellationToken stop)
    {
        var (left, shared) = (batch.ToList(), Array.FindAll(batch, one => one.IsDerived && one.Route == Route.Direct));
        foreach (var (sequence, trial) in shared.Zip(await pair.SendTogetherAsync(shared.Select(Reduce), stop)))
        {
            if (!trial.IsEqual)
                continue;
            _ledger.Count(trial);
            Added.Count(trial);
            left.Remove(sequence);
        }

        return left;
    }

    private RequestSequence Reduce(RequestSequence sequence) =>
        sequence.Without(request => IsLeftOut(sequence.Table, request));

    private async Task CompareAsync(RequestSequence sequence, CancellationToken stop)
    {
        var trial = await pair.SendAsync(Reduce(sequence), stop);
        var known = Judge.FindKnownExit(new Suspect(trial, trial.Comparable));

        // The cause may be a busy machine, or a crash that the previous sequence set off.
        if (known is null && sequence.Route == Route.Direct && trial.Baseline is [.., { IsLost: true } silent])
        {
            Progress($"{silent.Sent.Name} got {silent.Text}. Trying again on new clusters");
            trial = await pair.SendAsync(trial.Sequence, stop);
        }

        _ledger.Count(trial);
        Added.Count(trial);
        foreach (var at in trial.Findings)
        {
            var end = 0;
            foreach (var group in Request.Group(trial.Sequence.Requests).TakeWhile(_ => end <= at))
                end += group.Count;
            var suspect = new Suspect(trial with { Sequence = trial.Sequence.Take(end) }, at);
            if (!IsKnown(suspect) && await ExamineAsync(suspect, stop) == ReplayResult.NotRepeated)
                break;

            // After a request that only one side carried out, further differences say nothing new.
            if (suspect.Expected.IsError != suspect.Actual.IsError || suspect.Actual.IsLost)
                break;
        }

        RecordLoss(trial, known);

        // A write that is known to differ would hide the other causes in its sequence.
        var rest = sequence.Without(request => _suspects.Exists(one => one.Writer == request.Operation));
        if (rest.Requests.Length < sequence.Requests.Length && Enumerable.Range(0, trial.Comparable).Any(trial.Differs))
            await CompareAsync(rest, stop);
    }

    /// <summary>Keeps a request that the baseline did not answer from being sent again.</summary>
    private void RecordLoss(Trial trial, string? known)
    {
        var (route, lost) = (trial.Sequence.Route, trial.Baseline.FindIndex(reply => reply.IsLost));
        if (route != Route.Direct && known is null && (lost >= 0 || trial.Candidate is [.., { IsLost: true }])
            && (_losses[route] = _losses.GetValueOrDefault(route) + 1) == MaxRouteLosses)
            _ledger.Omit($"further requests{route.Description}, because several got no answer");
        if (lost < 0)
            return;
        if (route == Route.Direct)
            _unanswered.Add(Generalize(trial.Sequence.Requests[lost]));
        var reason = known is null ? $"the baseline gave {trial.Baseline[lost].Text}" : $"{known} ends both nodes";
        _ledger.Omit($"{trial.Sequence.Table.Protocol}: the rest of a sequence after {trial.Baseline[lost].Sent.Name}"
            + $"{route.Description}, because {reason}");
    }

    private static Request Generalize(Request request) =>
        request.Variation is null ? request : request with { Arguments = "" };

    private bool IsLeftOut(RequestTable table, Request request)
    {
        var named = table.Protocol == RequestTable.Redis
            ? request with { Operation = request.Operation.ToUpperInvariant() }
            : request;
        var reason = Avoided[named.Operation].Concat(Avoided[named.Name]).FirstOrDefault();
        if (reason is not null)
            _ledger.Omit($"{request.Name}: avoided for {reason}");
        return reason is not null || _unanswered.Contains(Generalize(request))
            || _suspects.Exists(one => one.Actual.IsLost && !one.EndsBoth && one.Actual.Sent.Name == request.Name);
    }

    private bool IsKnown(Suspect suspect) => _suspects.Exists(one => one.Explains(suspect))
        || Judge.FindKnownExit(suspect) is not null
        || _suspects.Count(one => one.Sequence.Table == suspect.Sequence.Table && one.Kind == suspect.Kind)
            >= MaxCausesPerSymptom;

    private async Task<ReplayResult> ExamineAsync(Suspect suspect, CancellationToken stop)
    {
        var result = await pair.ReplayAsync(suspect, suspect.Actual.IsLost ? FirstLossReplays : FirstReplays, stop);
        if (result != ReplayResult.Repeated)
        {
            _ledger.Dismiss(suspect, result);
            return result;
        }

        Progress($"Shrinking: {suspect.Symptom}");
        var shrunk = await pair.ShrinkAsync(suspect, stop);
        var writer = shrunk.Actual.IsLost ? null : await pair.FindWriterAsync(shrunk, _suspects, stop);
        _suspects.Add(shrunk with { Writer = writer });
        return result;
    }
}
