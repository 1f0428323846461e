using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;

/// <summary>
/// Finds the pairs of appends whose order is unknown because no read saw them. This matters only to models that require
/// a version order.
/// </summary>
internal static class AppendPairs
{
    public static OpenPairs Find(KeyIndex index, AppendOrders orders, bool[] committed, OrderLevel level, CheckBudget budget)
    {
        var open = new OpenPairs(index, budget);
        var unread = new List<int>();
        for (var key = 0; key < index.KeyCount; key++)
        {
            unread.Clear();
            foreach (var step in index.StepsOf(key))
            {
                if (index.Table.Steps[step].Kind != StepKind.Write || orders.PositionOf(step) >= 0 || !committed[index.TransactionOf[step]])
                    continue;

                // Steps are sorted by transaction, and one append per transaction suffices.
                if (unread.Count > 0 && index.TransactionOf[unread[^1]] == index.TransactionOf[step])
                    continue;
                // Real time already orders appends that completed before this one began.
                if (level == OrderLevel.RealTime)
                    unread.RemoveAll(other => EndOf(index, other) < index.Table.Rows[index.TransactionOf[step]].Start);
                foreach (var other in unread)
                    open.Add(other, step);
                unread.Add(step);
            }
        }

        return open;
    }

    private static int EndOf(KeyIndex index, int write) => index.Table.Rows[index.TransactionOf[write]].End;
}
