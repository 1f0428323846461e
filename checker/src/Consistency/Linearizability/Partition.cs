using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability;

/// <summary>
/// The calls on one key in invocation order: the successful ones, and the indeterminate ones that could change state.
/// Linearizability is local, so partitions are checked independently.
/// </summary>
/// <param name="key">The key; null when the calls name none.</param>
internal sealed class Partition(CallTable table, string? key, ReadOnlyMemory<PartitionCall> calls)
{
    public string? Key => key;

    public string Name => key is null ? "the history" : $"key {PrintableText.Of(key)}";

    public ReadOnlySpan<PartitionCall> Calls => calls.Span;

    public int Count => calls.Length;

    /// <summary>
    /// Returns the full record of a call, marked indeterminate if this partition treats it as unfinished.
    /// </summary>
    public Call Full(int call)
    {
        ref readonly var mine = ref calls.Span[call];
        var full = table[mine.Id];
        return mine.IsOk || !full.IsOk ? full : full with { Outcome = OperationType.Info, End = Call.Never };
    }

    /// <summary>Returns a partition of the same key with other calls, which must be in invocation order.</summary>
    public Partition With(ReadOnlyMemory<PartitionCall> others) => new(table, key, others);

    /// <summary>The call that ends at a position; -1 if there is none.</summary>
    public int CallEndingAt(int end)
    {
        for (var call = 0; call < Count; call++)
        {
            if (Calls[call].End == end)
                return call;
        }

        return -1;
    }

    public string Describe(int call) => CallText.Of(Full(call));

    /// <param name="message">Without the key's name.</param>
    /// <param name="calls">
    /// Negative numbers stand for the initial value. The last call, or else the first, supplies the node.
    /// </param>
    public Finding FindingOf(string kind, string message, params ReadOnlySpan<int> calls)
    {
        var indices = new SortedSet<long>();
        foreach (var call in calls)
        {
            if (call >= 0)
                indices.Add(Full(call).Index);
        }

        var last = calls[^1] >= 0 ? calls[^1] : calls[0];
        return new Finding(kind, $"{Name}: {message}")
        {
            Key = key,
            Node = last >= 0 ? Full(last).Node : null,
            Operations = [.. indices],
        };
    }
}
