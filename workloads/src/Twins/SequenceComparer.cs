using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>
/// Compares two builds on request sequences, singly or in batches, and skips requests known to get no reply.
/// </summary>
internal sealed class SequenceComparer(TwinPair pair, DifferenceJudge judge, TwinLedger ledger, SuspectList suspects)
{
    /// <summary>
    /// The number of unanswered trials after which a cluster topology is skipped, to limit the time spent on restarts.
    /// </summary>
    private const int MaxRouteLosses = 2;

    private readonly HashSet<Request> _unanswered = [];
    private readonly Dictionary<Route, int> _losses = [];
    private readonly HashSet<Route> _unusable = [];
    private readonly OverlapCheck _overlaps = new(pair, ledger);

    public RefusalCheck Refusals { get; } = new(pair, judge);

    /// <summary>The operations to skip, mapped to the known issues that require it.</summary>
    public required ILookup<string, string> Avoided { get; init; }

    public required string Baseline { get; init; }

    public required Action<string> Progress { get; init; }

    /// <summary>The callback that records a trial in the statistics.</summary>
    public required Action<Trial> Count { get; init; }

    /// <summary>Resets the counts of unanswered trials, so that skipped cluster topologies are tried again.</summary>
    public void ForgetLosses() => _losses.Clear();

    public RequestSequence Reduce(RequestSequence sequence) =>
        sequence.Without(request => IsLeftOut(sequence.Table, request));

    /// <summary>
    /// Compares the builds on a batch of request sequences, sent together per cluster topology. Sequences whose replies
    /// differ are resent to the same clusters.
    /// </summary>
    /// <param name="hasTime">Checked after each lost reply, because recovery needs new clusters.</param>
    /// <returns>How many sequences were left out for lack of time.</returns>
    public async Task<int> CompareTogetherAsync(List<RequestSequence> batch, Func<bool> hasTime, CancellationToken stop)
    {
        var left = 0;
        foreach (var same in batch.Where(one => !TwinSchedule.Flushes(one)).GroupBy(one => one.Route))
        {
            for (var waiting = same.ToList(); waiting.Count > 0 && IsOpen(same.Key);)
            {
                var trials = await pair.SendTogetherAsync(waiting.ConvertAll(Reduce), usesStore: true, stop);
                if (trials[0].LacksBothClusters)
                    GiveUpRoute(trials[0]);
                var (byEquality, hasLoss) = (trials.ToLookup(one => one.IsEqual), trials.Exists(one => one.HasLoss));
                var departures = new List<Suspect>();
                waiting = [];
                foreach (var trial in byEquality[true])
                    Count(trial);
                foreach (var trial in byEquality[false])
                {
                    ledger.RecordServerErrors(trial.Baseline);
                    if (hasLoss && !hasTime())
                        left++;
                    else if (hasLoss && !trial.HasLoss)
                        waiting.Add(trial.Sequence);
                    else if (await CompareAsync(trial.Sequence, stop) is { IsEqual: true } alone
                        && alone.Sequence == trial.Sequence
                        && OverlapCheck.FindDeparture(alone, trial.Candidate) is { } departure)
                        departures.Add(departure);
                }

                await _overlaps.RepeatAsync(departures, trials.ConvertAll(one => Reduce(one.Sequence)), stop);
            }
        }

        foreach (var sequence in batch.Where(TwinSchedule.Flushes))
            await CompareAsync(sequence, stop);
        return left;
    }

    /// <summary>Compares both builds on one sequence. Returns null if its route was abandoned.</summary>
    public async Task<Trial?> CompareAsync(RequestSequence sequence, CancellationToken stop)
    {
        if (!IsOpen(sequence.Route))
            return null;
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
        var (rows, forks) = (trial.Sequence.Requests, new List<Request>());
        foreach (var at in trial.Findings)
        {
            var end = 0;
            foreach (var group in Request.Group(trial.Sequence.Requests).TakeWhile(_ => end <= at))
                end += group.Count;
            var suspect = new Suspect(trial with { Sequence = trial.Sequence.Take(end) }, at);

            // Later differences are meaningless once only one build has executed a request.
            var result = await suspects.ExamineAsync(suspect, stop);
            if (result == ReplayResult.Repeated && suspect.Forks && !suspect.Actual.IsLost && !suspects.HasUnexcusable)
                forks = [.. trial.ListForks(rows[at].Name).Select(one => rows[one])];
            if (result == ReplayResult.NotRepeated || suspect.Forks || suspect.Actual.IsLost)
                break;
        }

        if (forks is [var fork, ..])
            await Refusals.CheckAsync(trial, fork.Name, stop);

        if (trial.SetupFailure is null)
            RecordLoss(trial);
        else
            GiveUpRoute(trial);

        // Once a request has left the builds with different data, all later replies may differ for that reason alone.
        // So the sequence is sent again without it, to find any other difference.
        var rest = forks is []
            ? sequence.Without(suspects.IsWriter)
            : sequence.Without(request => forks.Exists(one => ReferenceEquals(one, request)));
        if (rest.Requests.Length < sequence.Requests.Length && Enumerable.Range(0, trial.Comparable).Any(trial.Differs))
            await CompareAsync(rest, stop);
        return trial;
    }

    private static Request Generalize(Request request) =>
        request.Variation is null ? request : request with { Arguments = "" };

    private bool IsOpen(Route route) => !_unusable.Contains(route) && _losses.GetValueOrDefault(route) < MaxRouteLosses;

    /// <summary>Leaves out a route whose cluster cannot be set up, since each try waits for its timeouts.</summary>
    private void GiveUpRoute(Trial trial)
    {
        var what = $"requests{trial.Sequence.Route.Description}, whose cluster cannot be set up: {trial.SetupFailure}";
        _unusable.Add(trial.Sequence.Route);
        var limit = trial.Sequence.Route.Name == Route.SplitLeaders.Name
            ? judge.Listed.Concat(judge.Known).FirstOrDefault(NeedsOneLeader)
            : null;
        ledger.Omit(limit is null ? what : $"{what} ({limit.Id} may explain that)");
        if (limit is null)
            judge.Warn($"not compared: {what}");

        static bool NeedsOneLeader(KnownIssue issue) => issue.Signature.Contains(RunKinds.NeedsOneLeader.Name);
    }

    private string? FindIssue(Trial trial) =>
        KnownExits.Find(trial.Baseline.LastOrDefault()?.Exit, judge.Known.Concat(judge.Listed));

    private string DescribeLoss(Trial trial) => FindIssue(trial) is { } id
        ? $"{id} ends {(trial.EndsBoth(trial.Comparable) ? "both nodes" : $"the {Baseline} node")}"
        : $"the {Baseline} node gave {trial.Baseline[^1].Text}";

    /// <summary>
    /// Records a trial's unanswered requests. A request that the baseline build did not answer on <c>Route.Direct</c>
    /// is not sent again.
    /// </summary>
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
            ledger.Avoid(request.Name, reason);
        return reason is not null || _unanswered.Contains(Generalize(request)) || suspects.EndsCandidate(request);
    }
}
