using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Parsing;

/// <summary>Reads a recorded history of any known format into a table of transactions, as a stream.</summary>
public static class TransactionReader
{
    private const int EventsBetweenReports = 1 << 12;

    /// <exception cref="MalformedInputException">The file cannot be read, or a line of it is wrong.</exception>
    /// <exception cref="MalformedHistoryException">The operations cannot be a history of such transactions.</exception>
    public static TransactionTable ReadFile(string path, TransactionModel model, HistoryFormat format = HistoryFormat.Auto)
    {
        using var input = HistoryInput.Open(path, format);
        var table = new TransactionTable(model);
        ReadInto(new IndependentTables(() => table), input, _ => { });
        return table;
    }

    /// <summary>Reads everything, once.</summary>
    /// <param name="tables">Takes the events.</param>
    /// <param name="input">The history.</param>
    /// <param name="progressed">Is told now and then, and in the end, how many events there are.</param>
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
