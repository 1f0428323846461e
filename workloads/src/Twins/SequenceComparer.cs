using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>Compares sequences, alone or together, and keeps from sending what is known to get no answer.</summary>
internal sealed class SequenceComparer(TwinPair pair, DifferenceJudge judge, TwinLedger ledger, SuspectList suspects)
{
    /// <summary>Larger clusters that keep failing would take all the time.</summary>
    private const int MaxRouteLosses = 2;

    private readonly HashSet<Request> _unanswered = [];
    private readonly Dictionary<Route, int> _losses = [];

    /// <summary>Operations that are never sent, with the known issue that says so.</summary>
    public required ILookup<string, string> Avoided { get; init; }

    /// <summary>What the report calls the baseline.</summary>
    public required string Baseline { get; init; }

    public required Action<string> Progress { get; init; }

    /// <summary>Gets each trial that counts.</summary>
    public required Action<Trial> Count { get; init; }

    /// <summary>Gives the routes another chance with other requests.</summary>
    public void ForgetLosses() => _losses.Clear();

    public RequestSequence Reduce(RequestSequence sequence) =>
        sequence.Without(request => IsLeftOut(sequence.Table, request));

    /// <summary>
    /// Sends the sequences of each route together, and counts those with equal replies. All others are returned, to be
    /// sent alone, so overlapping requests never cause a difference or a doubt.
    /// </summary>
    /// <param name="hasTime">Is asked after each loss, which takes new clusters.</param>
    public async Task<List<RequestSequence>> ScreenAsync(
        List<RequestSequence> batch, Func<bool> hasTime, CancellationToken stop)
    {
        var left = new List<RequestSequence>();
        foreach (var same in batch.GroupBy(one => (one.Route, Alone: TwinSchedule.Flushes(one) ? one : null)))
        {
            for (var waiting = same.ToList(); waiting.Count > 0 && IsOpen(same.Key.Route);)
            {
                var trials = await pair.SendTogetherAsync(waiting.ConvertAll(Reduce), usesStore: true, stop);
                var hasLoss = trials.Exists(trial => trial.HasLoss);
                waiting = [];
                foreach (var trial in trials)
                {
                    if (trial.IsEqual)
                        Count(trial);
                    else if (!hasLoss)
                        left.Add(trial.Sequence);
                    else if (!hasTime())
                        ledger.Omit("sequences beside one that got no answer, for lack of time");
                    else if (trial.HasLoss)
                        await CompareAsync(trial.Sequence, stop);
                    else
                        waiting.Add(trial.Sequence);
                }
            }
        }

        return left;
    }

    public async Task CompareAsync(RequestSequence sequence, CancellationToken stop)
    {
        if (!IsOpen(sequence.Route))
            return;
        var trial = await pair.SendAsync(Reduce(sequence), stop);

        // The cause may be a busy machine, or a crash that the previous sequence set off.
        if (sequence.Route == Route.Direct && trial.Baseline is [.., { IsLost: true } silent]
            && judge.FindKnownExit(new Suspect(trial, trial.Comparable)) is null)
        {
            Progress($"{silent.Sent.Name}: {DescribeLoss(trial)}. Trying again on new clusters");
            trial = await pair.SendAsync(trial.Sequence, stop);
        }

        Count(trial);
        if (trial.IsEqual)
            pair.Stored?.Add(StoredAnswers.Identify(trial.Sequence), trial.Baseline);
        foreach (var at in trial.Findings)
        {
            var end = 0;
            foreach (var group in Request.Group(trial.Sequence.Requests).TakeWhile(_ => end <= at))
                end += group.Count;
            var suspect = new Suspect(trial with { Sequence = trial.Sequence.Take(end) }, at);

            // After a request that only one side carried out, further differences say nothing new.
            if (await suspects.ExamineAsync(suspect, stop) == ReplayResult.NotRepeated
                || suspect.Expected.IsError != suspect.Actual.IsError || suspect.Actual.IsLost)
                break;
        }

        RecordLoss(trial);

        // A write that is known to differ would hide the other causes in its sequence.
        var rest = sequence.Without(suspects.IsWriter);
        if (rest.Requests.Length < sequence.Requests.Length && Enumerable.Range(0, trial.Comparable).Any(trial.Differs))
            await CompareAsync(rest, stop);
    }

    private static Request Generalize(Request request) =>
        request.Variation is null ? request : request with { Arguments = "" };

    private bool IsOpen(Route route) => _losses.GetValueOrDefault(route) < MaxRouteLosses;

    private string? FindIssue(Trial trial) =>
        DifferenceJudge.FindIssue(trial.Baseline.LastOrDefault()?.Exit, judge.Known.Concat(judge.Listed));

    private string DescribeLoss(Trial trial) => FindIssue(trial) is { } id
        ? $"{id} ends {(trial.EndsBoth(trial.Comparable) ? "both nodes" : $"the {Baseline} node")}"
        : $"the {Baseline} node gave {trial.Baseline[^1].Text}";

    /// <summary>Keeps a request that the baseline did not answer from being sent again.</summary>
    private void RecordLoss(Trial trial)
    {
        var (route, lost) = (trial.Sequence.Route, trial.Baseline.FindIndex(reply => reply.IsLost));
        if (route != Route.Direct && trial.HasLoss && FindIssue(trial) is null
            && (_losses[route] = _losses.GetValueOrDefault(route) + 1) == MaxRouteLosses)
            ledger.Omit($"further requests{route.Description}, because several got no answer");
        if (lost < 0)
            return;
        if (route == Route.Direct)
            _unanswered.Add(Generalize(trial.Sequence.Requests[lost]));
        ledger.Omit($"{trial.Sequence.Table.Protocol}: the rest of a sequence after {trial.Baseline[lost].Sent.Name}"
            + $"{route.Description}, because {DescribeLoss(trial)}");
    }

    private bool IsLeftOut(RequestTable table, Request request)
    {
        var named = table.Protocol == RequestTable.Redis
            ? request with { Operation = request.Operation.ToUpperInvariant() }
            : request;

        // A transaction that a table spells out is meant to be sent as it stands.
        var reason = Avoided[named.Operation].Concat(request.Batch < 0 ? [] : Avoided[named.Name]).FirstOrDefault();
        if (reason is not null)
            ledger.Omit($"{request.Name}: avoided for {reason}");
        return reason is not null || _unanswered.Contains(Generalize(request)) || suspects.EndsCandidate(request);
    }
}
