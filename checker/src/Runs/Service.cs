using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// The write attempts through one node after all faults were healed. Times are in nanoseconds of the run.
/// </summary>
/// <param name="Tries">How many writes were invoked.</param>
/// <param name="FirstTryIndex">The index of the first one.</param>
/// <param name="FirstTry">The time of the first invocation.</param>
/// <param name="LastTry">The latest completion time, or the invocation time of a call that never completed.</param>
/// <param name="FirstAcknowledged">When one was first acknowledged, or <see cref="long.MaxValue"/>.</param>
internal sealed record Service(string Node, int Tries, long FirstTryIndex, long FirstTry, long LastTry, long FirstAcknowledged)
{
    public bool Served => FirstAcknowledged != long.MaxValue;

    public static Service Of(string node, CallTable table, long healed) =>
        Gather(node, table, healed, call => call.Node == node && IsWrite(call));

    /// <summary>
    /// Measures a node's recovery when clients send writes only to the leader. Recovery requires a successful operation
    /// on this node, and a successful write on any node.
    /// </summary>
    public static Service WithoutForwarding(string node, CallTable table, long healed)
    {
        var own = Gather(node, table, healed, call => call.Node == node);
        var writes = Gather(node, table, healed, IsWrite);
        return own.FirstAcknowledged > writes.FirstAcknowledged ? own : writes;
    }

    public static bool IsWrite(Call call) => !ReadingCalls.OnlyReads(call.Function, call.Value);

    private static Service Gather(string node, CallTable table, long healed, Predicate<Call> counts)
    {
        var (tries, firstTryIndex, firstTry, lastTry, acknowledged) = (0, -1L, long.MaxValue, long.MinValue, long.MaxValue);
        foreach (var call in table)
        {
            if (call.InvokeTime < healed || !counts(call))
                continue;
            if (tries++ == 0)
                (firstTryIndex, firstTry) = (call.InvokeIndex, call.InvokeTime);
            lastTry = Math.Max(lastTry, call.CompleteIndex >= 0 ? call.CompleteTime : call.InvokeTime);
            if (call.IsOk)
                acknowledged = Math.Min(acknowledged, call.CompleteTime);
        }

        return new Service(node, tries, firstTryIndex, firstTry, lastTry, acknowledged);
    }
}
