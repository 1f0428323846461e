using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;

/// <summary>
/// Recovers the list state that a transaction started from, by stripping its own appends from its first read.
/// </summary>
internal sealed class ListSnapshots(TransactionTable table, StepChains chains)
{
    /// <summary>
    /// Returns a transaction's first read of a key without its own appends. Returns null for other steps, or if those
    /// appends are missing.
    /// </summary>
    public ListRead? Of(int step)
    {
        if (table.Steps[step].Kind != StepKind.Read)
            return null;
        var read = ListRead.Unpack(table.Steps[step].Value);
        var elements = table.Lists.Elements(read);
        var length = elements.Length;
        for (var before = chains.Previous(step); before != StepChains.None; before = chains.Previous(before))
        {
            if (table.Steps[before].Kind != StepKind.Write || --length < 0 || elements[length] != table.Steps[before].Value)
                return null;
        }

        return new ListRead(read.Branch, length);
    }
}
