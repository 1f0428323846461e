using System.Globalization;
using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Descriptions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Visibility;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

/// <summary>
/// A history on one line, with what the parts of an analysis need of it: <c>0-1: w x 1 | 2-3 fail: w x 2 | 4-5 info: w x 3</c>. Transactions without times
/// run at once. Of one that ends when it begins only the completion is recorded. All that did not fail count as committed.
/// </summary>
internal sealed class DrawnHistory
{
    public DrawnHistory(params IEnumerable<string> lines)
    {
        var transactions = lines.SelectMany(line => line.Split(" | ")).ToArray();
        var (script, uninvoked) = (new TransactionScript(), new HashSet<int>());
        foreach (var transaction in transactions)
        {
            var parts = transaction.Split(": ");
            var head = (parts.Length > 1 ? parts[0] : "0-1").Split(['-', ' ']);
            var (from, to) = (int.Parse(head[0], CultureInfo.InvariantCulture), int.Parse(head[1], CultureInfo.InvariantCulture));
            if (from == to)
                uninvoked.Add(from);
            script = head[^1] switch
            {
                "fail" => script.Fail(from, to, parts[^1]),
                "info" => script.Info(from, to, parts[^1]),
                _ => script.Ok(from, to, parts[^1], process: from == to ? from : null),
            };
        }

        var isLists = transactions.Any(transaction => transaction.Contains("append", StringComparison.Ordinal) || transaction.Contains('[', StringComparison.Ordinal));
        Table = new TransactionTable(isLists ? TransactionModel.ListAppend : TransactionModel.RwRegister, HistoryNeeds.None);
        foreach (var operation in script.ToEvents().Where(operation => operation.Type != OperationType.Invoke || !uninvoked.Contains(operation.Process)))
            Table.Add(operation);
        (Index, Chains) = (new KeyIndex(Table), new StepChains(Table));
        Committed = [.. Table.Rows.ToArray().Select(row => row.Outcome != OperationType.Fail)];
    }

    public TransactionTable Table { get; }

    public KeyIndex Index { get; }

    public StepChains Chains { get; }

    public bool[] Committed { get; }

    public StepMeter Meter { get; } = new();

    /// <summary>Transactions of one write each, so that steps and transactions have the same numbers.</summary>
    public static DrawnHistory OfWriters(int count) => new(Enumerable.Range(0, count).Select(value => $"w x {value}"));

    public AppendOrders OrdersOfLists() => new(Index, new AnomalyLog());

    public RegisterOrders OrdersOfRegisters(OrderLevel level, OrderLevel keyOrder = OrderLevel.Data) =>
        new(Index, Chains, new RegisterSources(Index), Committed, level, keyOrder, Meter.Budget);

    public VersionFacts FactsOfRegisters() => new(new RegisterSources(Index).Of, (_, _) => false);

    /// <summary>The first steps two by two: 0 and 1, 2 and 3, and so on.</summary>
    public OpenPairs Pairs(int count)
    {
        var pairs = new OpenPairs(Index, Meter.Budget);
        for (var pair = 0; pair < count; pair++)
            pairs.Add(2 * pair, (2 * pair) + 1);
        return pairs;
    }

    public string ValueOf(int write) => write == RegisterSources.Initial ? "nil" : TransactionText.ValueAt(Table, write);

    /// <summary>The values of each pair, the likely earlier one first: <c>1?2 1?3</c>.</summary>
    public string Text(OpenPairs pairs) => string.Join(' ', Enumerable.Range(0, pairs.Count).Select(pair => $"{ValueOf(pairs[pair].Likely)}?{ValueOf(pairs[pair].Other)}"));
}
