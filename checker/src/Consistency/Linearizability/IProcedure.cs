using Elastickv.Jepsen.Checker.Consistency.Limits;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability;

/// <summary>A way to decide whether a partition is linearizable.</summary>
internal interface IProcedure
{
    /// <summary>Returns the outcome, or null if this procedure cannot decide the partition.</summary>
    PartitionOutcome? Decide(Partition partition, SearchBudget budget);
}
