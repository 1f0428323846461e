using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>
/// Checks each added element against all reads of the whole set (Jepsen's set-full). An element is known once it is
/// acknowledged or read. It is lost if the last reads miss it. It is stale if a read misses it after it is known, but
/// it reappears. It is "never read" if no read could have seen it.
/// </summary>
/// <param name="allowStale">
/// Whether stale elements are counted, but no violation. Null allows them only in a history of broadcasts, which
/// promise no more than eventual delivery.
/// </param>
internal sealed class SetFull(bool? allowStale) : IInvariant
{
    public void Judge(CallTable table, Observations observations, CancellationToken cancellationToken)
    {
        var sets = new Dictionary<string, SetHistory>(StringComparer.Ordinal);
        for (var i = 0; i < table.Count; i++)
        {
            var call = table[i];
            if (!sets.TryGetValue(call.Key ?? "", out var set))
                sets.Add(call.Key ?? "", set = new SetHistory());
            if (!set.TryAdd(i, call))
                observations.NotInModel(call,
                    $"the set-full model does not support the operation {CallText.Of(call)}.");
        }

        var isBroadcast = allowStale is null && table.Functions.Contains(FunctionName.Broadcast);
        observations.Consistency = isBroadcast ? "eventual" : null;
        foreach (var set in sets.Values)
            set.Check(table, allowStale ?? isBroadcast, observations, cancellationToken);
    }
}
