using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;

internal static class RealTimeOrder
{
    /// <summary>For each transaction the first one that was invoked after it completed; the number of transactions where there is none.</summary>
    public static int[] FirstAfter(TransactionTable table)
    {
        var rows = table.Rows;
        var endsHere = new int[table.EventCount];
        Array.Fill(endsHere, -1);
        for (var transaction = 0; transaction < rows.Length; transaction++)
        {
            if (rows[transaction].End != Call.Never)
                endsHere[rows[transaction].End] = transaction;
        }

        var firstAfter = new int[rows.Length];
        Array.Fill(firstAfter, rows.Length);
        var next = rows.Length;
        for (var position = table.EventCount - 1; position >= 0; position--)
        {
            if (endsHere[position] >= 0)
                firstAfter[endsHere[position]] = next;

            // A completion without an invocation is the start of its transaction as well. The first event always is a start.
            if (rows[next - 1].Start == position)
                next--;
        }

        return firstAfter;
    }
}
