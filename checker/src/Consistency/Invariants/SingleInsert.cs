using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>
/// Checks that at most one insert-if-absent transaction succeeds per key (Jepsen's adya). Two form a predicate
/// anti-dependency cycle, Adya's G2.
/// </summary>
internal sealed class SingleInsert : IInvariant
{
    public void Judge(CallTable table, Observations observations, CancellationToken cancellationToken)
    {
        var first = new Dictionary<string, Call>(StringComparer.Ordinal);
        foreach (var call in table)
        {
            if (call.Function is not FunctionName.Insert || KeyOf(call) is not { } key)
            {
                observations.NotInModel(call, $"{CallText.Of(call)} is not an insert of a key and [a b].");
                continue;
            }

            if (!call.IsOk)
                continue;
            observations.Reads++;
            if (!first.TryAdd(key, call))
                observations.Violation(HistoryKinds.G2,
                    $"{CallText.Of(first[key])} and {CallText.Of(call)} both found no row for key {key} and inserted "
                        + "one.",
                    first[key], call);
        }
    }

    private static string? KeyOf(in Call call) => call.Key ?? (call.Value.Count == 2 && call.Value[1].Count == 2 ? KeyText.Of(call.Value[0]) : null);
}
