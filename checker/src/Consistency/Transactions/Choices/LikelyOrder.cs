using Elastickv.Jepsen.Checker.Consistency.Limits;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;

/// <summary>
/// Computes the solver's initial order of transaction read and commit points: a topological order that otherwise
/// follows completion times.
/// </summary>
internal static class LikelyOrder
{
    /// <summary>Returns a topological order sorted by deadline, or null if the edges have a cycle.</summary>
    /// <param name="due">Each node's deadline. It is lowered in place to the earliest among its successors.</param>
    public static int[]? Of(MomentEdges edges, int[] due, CheckBudget budget)
    {
        if (Topological(edges, budget) is not { } order)
            return null;
        var keys = new long[order.Length];
        for (var place = order.Length - 1; place >= 0; place--)
        {
            var node = order[place];
            foreach (var next in edges.TargetsOf(node))
                due[node] = Math.Min(due[node], due[next]);
            // Ties keep their topological order.
            keys[place] = ((long)due[node] << 32) | (uint)place;
        }

        budget.CheckTime();
        Array.Sort(keys, order);
        return order;
    }

    private static int[]? Topological(MomentEdges edges, CheckBudget budget)
    {
        var waitsFor = new int[edges.Count];
        for (var node = 0; node < edges.Count; node++)
        {
            foreach (var next in edges.TargetsOf(node))
                waitsFor[next]++;
        }

        budget.CheckTime();
        var order = new int[edges.Count];
        var ready = 0;
        for (var node = 0; node < edges.Count; node++)
        {
            if (waitsFor[node] == 0)
                order[ready++] = node;
        }

        for (var place = 0; place < ready; place++)
        {
            foreach (var next in edges.TargetsOf(order[place]))
            {
                if (--waitsFor[next] == 0)
                    order[ready++] = next;
            }
        }

        return ready == order.Length ? order : null;
    }
}
