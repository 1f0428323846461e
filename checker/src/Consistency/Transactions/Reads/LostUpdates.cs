using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Descriptions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Reads;

/// <summary>Finds transactions that read the same version of a key and both wrote it.</summary>
internal static class LostUpdates
{
    /// <param name="versionOf">
    /// Returns a unique id for the key and version that an external read saw, or null if unknown.
    /// </param>
    public static void Find(KeyIndex index, StepChains chains, AnomalyLog log, Func<int, long?> versionOf)
    {
        var firsts = new LongMap();
        for (var step = 0; step < index.TransactionOf.Length; step++)
        {
            if (index.Table.Steps[step].Kind != StepKind.Read || !chains.IsUpdated(step))
                continue;
            var version = versionOf(step);
            if (version is null)
                continue;
            var first = firsts.FindOrAdd(version.Value, step);
            var second = step;
            if (first != second)
                log.Add(AnomalyName.LostUpdate, () => CommonAnomaly.LostUpdate(index, first, second));
        }
    }
}
