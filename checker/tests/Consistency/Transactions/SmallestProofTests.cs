using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Oracles;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions;

/// <summary>
/// What an anomaly names, against the definitions: it is wrong also if nothing else had happened, and without any one of the transactions it is not. To leave
/// one out is to leave out what others read of it, too: a list loses its elements, and what a register was read as is not known.
/// </summary>
[Category("Slow")]
internal sealed class SmallestProofTests
{
    private static readonly int Invalid = Thoroughness.Of(10_000);

    [TestCase(TransactionModel.ListAppend, "serializable", Order.None)]
    [TestCase(TransactionModel.RwRegister, "serializable", Order.None)]
    [TestCase(TransactionModel.ListAppend, "strict-serializable", Order.RealTime)]
    [TestCase(TransactionModel.RwRegister, "strict-serializable", Order.RealTime)]
    public void Serializability_proofs_are_sufficient_and_minimal(TransactionModel model, string consistency, Order order) =>
        IsProven(model, consistency, events => SerialOracle.HasOrder(SmallTransaction.Pair(events), order));

    [TestCase(TransactionModel.ListAppend, "snapshot-isolation", Order.None)]
    [TestCase(TransactionModel.RwRegister, "strong-snapshot-isolation", Order.RealTime)]
    public void Snapshot_isolation_proofs_are_sufficient_and_minimal(TransactionModel model, string consistency, Order order) =>
        IsProven(model, consistency, events => SnapshotOracle.HasOrder(SmallTransaction.Pair(events), order));

    private static void IsProven(TransactionModel model, string consistency, Func<List<Operation>, bool> holds)
    {
        var mistake = Enumerable.Range(0, int.MaxValue).AsParallel().AsOrdered()
            .Select(seed => (Seed: seed, Events: new RandomTransactions(new Random(seed), model == TransactionModel.RwRegister).Make()))
            .Select(history => (history.Seed, history.Events, Report: Check(model, consistency, history.Events)))
            .Where(history => history.Report.Result.Verdict == Verdict.Invalid)
            .Take(Invalid)
            .Select(history => Mistake(model, history.Events, history.Report.Anomalies, holds) is { } text ? $"seed {history.Seed}: {text}\n{Describe(history.Events)}" : null)
            .FirstOrDefault(text => text is not null);
        Assert.That(mistake, Is.Null);
    }

    private static string? Mistake(TransactionModel model, List<Operation> events, IReadOnlyList<Anomaly> anomalies, Func<List<Operation>, bool> holds)
    {
        foreach (var anomaly in anomalies)
        {
            var named = anomaly.Operations.ToHashSet();
            if (holds(Excerpt.Of(events, named)))
                return $"what is named is not enough: {anomaly.Name}, {anomaly.Summary}\n{anomaly.Proof}";
            foreach (var one in named)
            {
                // An anomaly may hold a smaller one of another name; but not the first.
                var others = Excerpt.Of(events, [.. named.Where(other => other != one)]);
                if (!holds(others) && (anomaly == anomalies[0] || Check(model, ConsistencyModels.Opposing(anomaly.Name)!.Name, others).Anomalies.Any(other => other.Name == anomaly.Name)))
                    return $"#{one} is not needed: {anomaly.Name}, {anomaly.Summary}\n{anomaly.Proof}";
            }
        }

        return null;
    }

    private static TransactionReport Check(TransactionModel model, string consistency, List<Operation> events) =>
        new TransactionChecker(model, consistency).Check(TransactionTable.Of(model, events), CancellationToken.None);

    private static string Describe(List<Operation> events) => string.Join('\n', events.Select(e => $"{e.Index} {e.Process} {e.Type} {e.Value}"));
}
