using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;

/// <summary>Maps values to the steps that wrote them, for one key at a time.</summary>
internal sealed class WriterLookup(KeyIndex index)
{
    /// <summary>The step index returned for a value that was never written.</summary>
    public const int NoWriter = LongMap.Missing;

    private readonly LongMap _writes = new();

    /// <summary>The step that wrote a value, or <see cref="NoWriter"/>.</summary>
    public int Find(long value) => _writes.Find(value);

    /// <summary>Rebuilds the index for another key.</summary>
    /// <returns>A write step whose value is not unique, or <see cref="NoWriter"/>.</returns>
    public int LoadKey(int key)
    {
        var steps = index.StepsOf(key);
        _writes.Clear(steps.Length);
        var twice = NoWriter;
        foreach (var step in steps)
        {
            var write = index.Table.Steps[step];
            if (write.Kind != StepKind.Write)
                continue;
            var known = _writes.FindOrAdd(write.Value, step);
            if (known == step || HasFailed(step))
                continue;

            // Retrying the value of a failed write is not a duplicate.
            if (HasFailed(known))
                _writes.Replace(write.Value, step);
            else
                twice = step;
        }

        return twice;
    }

    private bool HasFailed(int step) => index.Table.Rows[index.TransactionOf[step]].Outcome == OperationType.Fail;
}
