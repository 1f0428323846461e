using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Descriptions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Explanations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Visibility;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Visibility;

internal sealed class VisibilityTextTests
{
    private static readonly MissedWrite Missed = new(Reader: 3, Read: 6, Missed: 0);

    [Test]
    public void The_transactions_of_an_anomaly_lead_from_the_writer_to_the_reader() =>
        Assert.That(OfChain().Describe(AnomalyName.CausalityViolation, Missed).Operations.ToArray(), Is.EqualTo(new long[] { 1, 3, 5, 7 }));

    [Test]
    public void An_inference_names_the_way_from_the_reader_back_to_the_writer() => Assert.That(
        OfChain().Explain(new NamedTransaction(0, "T1"), new NamedTransaction(4, "T2"), new Dependency(DependencyKind.Inferred, OrderLevel.Data)),
        Is.EqualTo("#7 saw T1 through #5, #3, but read x as 2, which T2 wrote, and not as T1's 1, which must therefore be older"));

    private static VisibilityText OfChain()
    {
        var history = new DrawnHistory("0-1: w x 1 | 2-3: r x 1; w y 1 | 4-5: r y 1; w z 1 | 6-7: r z 1; r x 2 | 8-9: w x 2");
        var facts = history.FactsOfRegisters();
        var proof = new RegisterProof(history.Index, new RegisterSources(history.Index), history.OrdersOfRegisters(OrderLevel.Data));
        return new VisibilityText(history.Index, new ExternalReads(history.Index, facts, history.Committed), facts, proof, new() { [(0, 4)] = Missed });
    }
}
