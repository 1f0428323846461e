using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Histories.Formats;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Parsing;

/// <summary>Streams a recorded history of any known format into a table of transactions.</summary>
internal static class TransactionReader
{
    private const int EventsBetweenReports = 1 << 12;

    /// <summary>Consumes the whole input into the tables, using the fast scanner where the format allows.</summary>
    /// <param name="progressed">Receives the event count periodically and at the end.</param>
    internal static void ReadInto(IndependentTables tables, HistoryInput input, Action<long> progressed)
    {
        if (input.IsPlain)
            LineIntake.Read(
                input,
                new TransactionLineParser(tables, input.Fields) { Order = input.Order },
                () => progressed(tables.EventCount));
        else
            ReadOperations(tables, input, progressed);
        progressed(tables.EventCount);
    }

    private static void ReadOperations(IndependentTables tables, HistoryInput input, Action<long> progressed)
    {
        foreach (var operation in input.ReadAll())
        {
            tables.Add(operation);
            if (tables.EventCount % EventsBetweenReports == 0)
                progressed(tables.EventCount);
        }
    }
}
