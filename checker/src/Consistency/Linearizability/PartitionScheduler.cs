using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability;

/// <summary>
/// Schedules partition checks so that a hard partition cannot starve the others. Fast procedures run first, then
/// searches with growing time slices and a share of the memory each. Searches that ran out of memory are retried alone.
/// </summary>
/// <param name="budget">Shared by all partitions.</param>
/// <param name="stopsAtProof">Whether to stop at the first invalid partition.</param>
internal sealed class PartitionScheduler(LinearizableModel model, SearchBudget budget, bool stopsAtProof) : IDisposable
{
    private const int Growth = 4;

    /// <summary>
    /// The largest number by which the memory limit is divided among searches. Any additional searches compete for the
    /// remaining memory.
    /// </summary>
    private const int MaxMemoryShares = 8;
    private static readonly TimeSpan FirstTimeSlice = TimeSpan.FromMilliseconds(50);
    private readonly CancellationTokenSource _stop = CancellationTokenSource.CreateLinkedTokenSource(budget.CancellationToken);
    private volatile bool _isProven;

    /// <summary>Returns each partition's outcome, or null for those abandoned because another was invalid.</summary>
    public PartitionOutcome?[] Decide(Partition[] partitions)
    {
        var outcomes = new PartitionOutcome?[partitions.Length];
        ForEach([.. Enumerable.Range(0, partitions.Length)], i => RecordOutcome(outcomes, i, model.DecideFast(partitions[i], budget.Part(TimeSpan.MaxValue, budget.Limits.MemoryBytes, _stop.Token))));
        var open = Open(outcomes, outcome => outcome is null);
        if (open.Count > 0 && !IsDone)
            RunTimeSlices(partitions, outcomes, open);
        foreach (var partition in Open(outcomes, outcome => outcome is { IsOutOfMemory: true }))
        {
            if (!IsDone && !budget.TimeIsUp && partitions.Length > 1)
                ForEach([partition], i => RecordOutcome(outcomes, i, Search(partitions[i], outcomes[i]!)));
        }

        // Searches abandoned after a violation did not hit a limit, so do not report them as unknown.
        return IsDone ? Array.ConvertAll(outcomes, outcome => outcome is { Verdict: Verdict.Unknown } ? null : outcome) : outcomes;
    }

    public void Dispose() => _stop.Dispose();

    private bool IsDone => stopsAtProof && _isProven;

    private void RunTimeSlices(Partition[] partitions, PartitionOutcome?[] outcomes, List<int> open)
    {
        var searches = new IPartitionSearch?[partitions.Length];
        var memory = budget.Limits.MemoryBytes / Math.Min(open.Count, MaxMemoryShares);
        try
        {
            for (var turn = FirstTimeSlice; open.Count > 0 && !IsDone; turn *= Growth)
            {
                var length = open.Count <= Environment.ProcessorCount ? TimeSpan.MaxValue : turn;
                ForEach(open, i =>
                {
                    var search = searches[i] ??= model.BeginSearch(partitions[i], budget.Part(TimeSpan.MaxValue, memory, _stop.Token));
                    RecordOutcome(outcomes, i, search.Continue(budget.Part(length, memory, _stop.Token)));
                    if (!search.IsOver)
                        return;
                    search.Dispose();
                });
                open.RemoveAll(i => searches[i] is null or { IsOver: true });
                if (budget.TimeIsUp)
                    return;
            }
        }
        finally
        {
            foreach (var search in searches)
                search?.Dispose();
        }
    }

    private PartitionOutcome Search(Partition partition, PartitionOutcome before)
    {
        using var search = model.BeginSearch(partition, budget);
        var outcome = search.Continue(budget.Part(TimeSpan.MaxValue, budget.Limits.MemoryBytes, _stop.Token));
        return outcome.Verdict == Verdict.Unknown ? before : outcome;
    }

    private void RecordOutcome(PartitionOutcome?[] outcomes, int partition, PartitionOutcome? outcome)
    {
        outcomes[partition] = outcome;
        if (outcome?.Verdict != Verdict.Invalid)
            return;
        _isProven = true;
        if (stopsAtProof)
            _stop.Cancel();
    }

    private void ForEach(List<int> partitions, Action<int> decide)
    {
        if (partitions.Count == 1)
            Guard(partitions[0], decide);
        else
            Parallel.ForEach(partitions, new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount }, (i, _) => Guard(i, decide));
        budget.CancellationToken.ThrowIfCancellationRequested();
    }

    /// <summary>Runs one partition's check, ignoring cancellation by the caller or by a violation elsewhere.</summary>
    private void Guard(int partition, Action<int> decide)
    {
        if (_stop.IsCancellationRequested)
            return;
        try
        {
            decide(partition);
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested)
        {
        }
    }

    private static List<int> Open(PartitionOutcome?[] outcomes, Predicate<PartitionOutcome?> isOpen) =>
        [.. Enumerable.Range(0, outcomes.Length).Where(i => isOpen(outcomes[i]))];
}
