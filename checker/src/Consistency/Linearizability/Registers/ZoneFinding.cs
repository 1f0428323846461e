using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Registers;

/// <summary>Creates the findings for violations in a register with unique writes.</summary>
internal static class ZoneFinding
{
    public static Finding GarbageRead(Partition partition, int read) =>
        partition.FindingOf(HistoryKinds.GarbageRead,
            $"{Text(partition, read)} saw a value that no write could have produced.", read);

    public static Finding GarbageCas(Partition partition, int cas) =>
        partition.FindingOf(HistoryKinds.GarbageRead,
            $"{Text(partition, cas)} replaced a value that no write could have produced.", cas);

    public static Finding ReplacedTwice(Partition partition, int one, int other) =>
        partition.FindingOf(HistoryKinds.LostUpdate,
            $"lost update: {Text(partition, one)} and {Text(partition, other)} both replaced the same value, which was "
                + "written once.",
            one, other);

    public static Finding Circular(Partition partition, int cas) =>
        partition.FindingOf(HistoryKinds.CircularCas,
            $"{Text(partition, cas)} replaced a value that depends on its own write.", cas);

    /// <summary>Reports a call that depends on a value but completed before the value's writer began.</summary>
    public static Finding OutOfOrder(Partition partition, int before, int after) => partition.FindingOf(
        HistoryKinds.FutureRead,
        $"{Text(partition, after)} depends on the value of {Text(partition, before)}, but completed before that "
            + "operation began.",
        before,
        after);

    public static Finding Conflict(Partition partition, in Zone one, in Zone other)
    {
        var message =
            "not linearizable: two values each precede the other. "
                + $"{Order(partition, one.FirstToEnd, other.LastToStart)}, which puts one value first; "
                + $"{Order(partition, other.FirstToEnd, one.LastToStart)}, which puts the other first.";
        var isStale = partition.Calls[one.LastToStart].IsRead || partition.Calls[other.LastToStart].IsRead;

        // The wrong call is the one that still saw the older value.
        var (older, newer) = one.FirstEnd < other.FirstEnd ? (one, other) : (other, one);
        var finding = partition.FindingOf(
            isStale ? HistoryKinds.StaleRead : HistoryKinds.NotLinearizable,
            message,
            older.FirstToEnd,
            newer.LastToStart,
            newer.FirstToEnd,
            older.LastToStart);
        if (!partition.Calls[older.LastToStart].IsRead || newer.FirstToEnd < 0)
            return finding;
        var age = older.FirstToEnd < 0
            ? ""
            : $" That value is newer because {Order(partition, older.FirstToEnd, newer.LastToStart)}.";
        return finding with
        {
            Text = $"{partition.Name}: {Text(partition, older.LastToStart)} returned an old value, although "
                + $"{Text(partition, newer.FirstToEnd)} had completed with a newer one before it began.{age}",
        };
    }

    private static string Order(Partition partition, int first, int second) => first < 0
        ? $"the register had its initial value before {Text(partition, second)}"
        : $"{Text(partition, first)} completed before {Text(partition, second)} began";

    private static string Text(Partition partition, int call) => partition.Describe(call);
}
