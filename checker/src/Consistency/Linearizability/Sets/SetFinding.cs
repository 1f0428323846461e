using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Sets;

internal static class SetFinding
{
    public static Finding Garbage(Partition partition, int read, OperationValue element) =>
        partition.FindingOf(HistoryKinds.GarbageRead,
            $"{partition.Describe(read)} saw {element}, a value that no operation could have written.", read);

    public static Finding Duplicate(Partition partition, int read, OperationValue element) =>
        partition.FindingOf(HistoryKinds.DuplicateElement, $"{partition.Describe(read)} saw {element} twice.", read);

    public static Finding Incompatible(Partition partition, int one, int other) => partition.FindingOf(
        HistoryKinds.IncompatibleReads,
        $"{partition.Describe(one)} and {partition.Describe(other)} each miss an element that the other saw, although "
            + "nothing was ever removed.",
        one,
        other);

    /// <summary>Creates a finding for two calls whose observed order contradicts their real-time order.</summary>
    public static Finding Disorder(Partition partition, int ended, int began)
    {
        var isStale = partition.Calls[began].IsRead;
        var message = $"{partition.Describe(ended)} completed before {partition.Describe(began)} began, "
            + (isStale ? "but the later read missed an element that was already in the set." : "but reads show them in the opposite order.");
        return partition.FindingOf(isStale ? HistoryKinds.StaleRead : HistoryKinds.NotLinearizable,
            message, ended, began);
    }
}
