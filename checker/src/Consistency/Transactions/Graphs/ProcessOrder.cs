using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;

/// <summary>Adds session order edges to a dependency graph.</summary>
internal static class ProcessOrder
{
    /// <summary>Adds an edge to each committed transaction from its process's previous successful one.</summary>
    public static void AddTo(EdgeList edges, TransactionTable table, bool[] committed)
    {
        var last = new Dictionary<int, int>();
        for (var transaction = 0; transaction < table.Count; transaction++)
        {
            if (!committed[transaction])
                continue;
            ref readonly var row = ref table.Rows[transaction];
            if (last.TryGetValue(row.Process, out var before))
                edges.Add(before, transaction, DependencyKind.Process, OrderLevel.Process);
            if (row.Outcome == OperationType.Ok)
                last[row.Process] = transaction;
        }
    }
}
