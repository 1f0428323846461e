using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>
/// Follows every element that was added to a set through all reads of the whole set (Jepsen's set-full). An element is known once its add was
/// acknowledged or a read saw it. It is <em>lost</em> if the last reads do not see it any more, <em>stale</em> if a read that began later
/// missed it although a still later one saw it, and <em>never read</em> if no read that could have seen it began.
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
