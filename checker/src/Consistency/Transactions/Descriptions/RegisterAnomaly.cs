using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using static Elastickv.Jepsen.Checker.Consistency.Transactions.Descriptions.CommonAnomaly;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Descriptions;

internal static class RegisterAnomaly
{
    public static Anomaly Garbage(KeyIndex index, int read) =>
        Of(index, AnomalyName.GarbageRead, $"{Read(index, read)}, a value that was never written.", read);

    public static Anomaly Internal(KeyIndex index, int before, int read)
    {
        var table = index.Table;
        var verb = table.Steps[before].Kind == StepKind.Write ? "written" : "read";
        return Of(index, AnomalyName.Internal,
            $"{Read(index, read)}, although it had already {verb} {TransactionText.ValueAt(table, before)}.", read);
    }

    public static Anomaly Future(KeyIndex index, int read, int write) =>
        Of(index, AnomalyName.FutureRead, $"{Read(index, read)}, which it wrote only later.", read, write);

    public static Anomaly Aborted(KeyIndex index, int read, int writer) =>
        Of(index, AnomalyName.G1a, $"{Read(index, read)}, which {NameAt(index, writer)} wrote, but that transaction failed.", read, writer);

    public static Anomaly Intermediate(KeyIndex index, int read, int writer) => Of(
        index,
        AnomalyName.G1b,
        $"{Read(index, read)}, which {NameAt(index, writer)} wrote and then overwrote itself.",
        read,
        writer);

    private static string Read(KeyIndex index, int read) =>
        $"{NameAt(index, read)} read {TransactionText.KeyAt(index.Table, read)} as {TransactionText.ValueAt(index.Table, read)}";
}
