using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Analyses;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Descriptions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions;

/// <summary>
/// Histories on one line: transactions of <see cref="TransactionScript"/> with <c>|</c> between them, and <c>fail</c> or <c>info</c> before those that end so.
/// They run in turn, so they are called #1, #3, #5 and so on. The keys are lists if the line has a list or an append.
/// </summary>
internal static class InTurn
{
    public static TransactionTable Table(string history) => TransactionTable.Of(ModelOf(history), Events(history));

    public static KeyIndex Index(string history) => new(Table(history));

    /// <summary>The same of a single process, and without invocations: the transactions are called #0, #1, #2.</summary>
    public static TransactionTable Completions(string history)
    {
        var table = new TransactionTable(ModelOf(history), HistoryNeeds.OnlyProcess);
        foreach (var completion in Events(history).Where(operation => operation.Type != OperationType.Invoke))
            table.Add(completion with { Index = table.Count, Process = 0 });
        return table;
    }

    public static string Times(int count, Func<int, string> transaction) => string.Join(" | ", Enumerable.Range(0, count).Select(transaction));

    public static string[] Lines(TransactionTable table) => [.. Enumerable.Range(0, table.Count).Select(transaction => TransactionText.Line(table, transaction))];

    /// <summary>For example <c>G0 1 3, G1a 5 7</c>.</summary>
    public static string Named(IEnumerable<Anomaly> anomalies) => string.Join(", ", anomalies.Select(anomaly => $"{anomaly.Name} {string.Join(' ', anomaly.Operations.Order())}"));

    public static CheckBudget Budget(long bytes = 1L << 30) => new(SearchLimits.Default with { MemoryBytes = bytes }, TimeProvider.System, CancellationToken.None);

    public static ForbiddenAnomalies ForbiddenBy(string consistency) => new(ConsistencyModels.Find(consistency)!, new TransactionOptions());

    public static Analysis AnalysisOf(TransactionTable table, ForbiddenAnomalies forbidden, CheckBudget budget) =>
        table.Model == TransactionModel.ListAppend ? new AppendAnalysis(table, forbidden, budget) : new RegisterAnalysis(table, forbidden, budget);

    public static Analysis Analysed(string history, string consistency, long bytes = 1L << 30)
    {
        var analysis = AnalysisOf(Table(history), ForbiddenBy(consistency), Budget(bytes));
        analysis.Run();
        return analysis;
    }

    private static TransactionModel ModelOf(string history) =>
        history.Contains("append", StringComparison.Ordinal) || history.Contains('[', StringComparison.Ordinal) ? TransactionModel.ListAppend : TransactionModel.RwRegister;

    private static List<Operation> Events(string history) => history.Split(" | ").Aggregate(new TransactionScript(), (script, text) => text.Split(' ', 2) switch
    {
        ["fail", var steps] => script.Fail(0, 0, steps),
        ["info", var steps] => script.Info(0, 0, steps),
        _ => script.Ok(0, 0, text),
    }).ToEvents();
}
