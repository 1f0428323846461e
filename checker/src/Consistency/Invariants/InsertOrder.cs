using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>
/// Checks that a read that sees a write also sees every write acknowledged before that write began (Jepsen's
/// causal-reverse and CockroachDB comments tests). If every write has a key, a keyed read covers only that key.
/// </summary>
internal sealed class InsertOrder : IInvariant
{
    public void Judge(CallTable table, Observations observations, CancellationToken cancellationToken)
    {
        var all = new List<Call>();
        var reads = new List<Call>();
        foreach (var call in table)
        {
            if (call.Function is FunctionName.Write or FunctionName.Insert or FunctionName.Add)
                all.Add(call);
            else if (!call.IsRead || (call.IsOk && !call.Value.IsListOrNil))
                observations.NotInModel(call, $"{CallText.Of(call)} is neither a write nor a read of all values.");
            else if (call.IsOk)
                reads.Add(call);
        }

        observations.Reads = reads.Count;
        var ofKey = all.ToLookup(write => write.Key, StringComparer.Ordinal);
        foreach (var same in reads.GroupBy(read => read.Key, StringComparer.Ordinal))
            Check(same, same.Key is null || ofKey.Contains(null) ? all : [.. ofKey[same.Key]], observations, cancellationToken);
    }

    private static void Check(IEnumerable<Call> reads, List<Call> all, Observations observations, CancellationToken cancellationToken)
    {
        // A value written several times is attributed to its first write.
        var writes = all.Where(write => write.Outcome != OperationType.Fail).DistinctBy(write => write.Value).ToDictionary(write => write.Value);
        var acknowledged = all.Where(write => write.IsOk).OrderBy(write => write.End).ToArray();
        foreach (var read in reads)
        {
            cancellationToken.ThrowIfCancellationRequested();
            Check(read, writes, acknowledged, observations);
        }
    }

    private static void Check(in Call read, Dictionary<OperationValue, Call> writes, Call[] acknowledged, Observations observations)
    {
        var seen = new HashSet<OperationValue>();
        Call? latest = null;
        for (var i = 0; i < read.Value.Count; i++)
        {
            seen.Add(read.Value[i]);
            if (!writes.TryGetValue(read.Value[i], out var write) || write.Start > read.End)
                observations.Violation(
                    HistoryKinds.GarbageRead,
                    $"{CallText.Of(read)} saw {CallText.InFull(read.Value[i])} before any write of it began.",
                    read);
            else if (latest is null || write.Start > latest.Value.Start)
                latest = write;
        }

        if (latest is not { } last)
            return;
        foreach (var write in acknowledged.TakeWhile(write => write.End < last.Start).Where(write => !seen.Contains(write.Value)))
        {
            observations.Violation(
                "reversed",
                    $"{CallText.Of(read)} saw {CallText.InFull(last.Value)} but not {CallText.InFull(write.Value)}, "
                        + $"although {CallText.Of(write)} completed before {CallText.Of(last)} began.",
                    write, last, read);
            return;
        }
    }
}
