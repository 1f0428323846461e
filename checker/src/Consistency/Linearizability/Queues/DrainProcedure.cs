using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Queues;

/// <summary>
/// Proves a FIFO queue history with drains valid in O(n log n) time: <see cref="UndrainedCalls"/> rewrites the drains,
/// and <see cref="QueueProcedure"/> checks the result. A failure proves nothing and is left to the search.
/// </summary>
internal sealed class DrainProcedure : IProcedure
{
    private readonly QueueProcedure _patterns = new();

    public PartitionOutcome? Decide(Partition partition, SearchBudget budget) =>
        UndrainedCalls.Of(partition) is { } undrained && _patterns.Decide(undrained, budget) is { Verdict: Verdict.Valid } right ? right : null;
}
