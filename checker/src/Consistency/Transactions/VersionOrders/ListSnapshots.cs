using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;

/// <summary>
/// Recovers the list state that a transaction started from, by stripping its own appends from its first read.
/// </summary>
internal sealed class ListSnapshots(TransactionTable table, StepChains chains)
{
    /// <summary>
    /// Returns the list that a transaction first read, with its own earlier appends stripped. Null if <c>step</c> is
    /// not the first read of its key, or the list lacks those appends.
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
