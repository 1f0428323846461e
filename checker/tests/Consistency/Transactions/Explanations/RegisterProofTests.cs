using Elastickv.Jepsen.Checker.Consistency.Transactions.Descriptions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Explanations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Explanations;

/// <summary>Why the first transaction of a history, T1, is before the second, T2.</summary>
[TestFixture]
internal sealed class RegisterProofTests
{
    [TestCase("w x 1; w y 1 | r x 1; w x 2; w y 2 | r x 1; r y 2", "#5")]
    [TestCase("w x 1; w y 1 | w y 2 | r x 1; r y 1 | w z 1; r y 2 | r x 1; r y 2", "#9")]
    [TestCase("w x 1; w y 1 | w y 2 | w y 3; w z 1 | r x 1; r y 3 | r z 1; r y 2 | r x 1; r y 2", "#11")]
    public void An_inferred_order_is_proven_by_the_reader_that_saw_both_writers(string history, string reader) => Assert.That(
        Explain(history, DependencyKind.Inferred),
        Does.Contain("T1 wrote 1 to y").And.Contain("older than T2's 2")
            .And.Contain($"{reader} read 2").And.Contain("x as 1").And.Contain("#1 wrote"));

    [Test]
    public void A_missed_write_is_proven_by_its_order_with_the_version_that_was_read() => Assert.That(
        Explain("r y 1 | r y 3; w y 2 | w x 1; w y 1 | r y 1; w y 3 | r x 1; r y 2", DependencyKind.ReadWrite),
        Is.EqualTo("T1 read y as 1, which is older than T2's 2: #9 read 2, though it saw x as 1, which #5 wrote together with 1"));

    [Test]
    public void Explaining_a_dependency_without_evidence_throws([Values] DependencyKind kind) => Assert.That(
        () => Explain("r x nil; w x 1 | r y nil; w y 1", kind), Throws.InvalidOperationException.With.Message.EqualTo($"nothing proves the {kind}"));

    [Test]
    public void Explaining_a_version_order_without_evidence_throws([Values] OrderLevel level) => Assert.That(
        () => ProofOf(InTurn.Table("w x 1 | w x 2")).Reason(0, new VersionEdge(1, 0, level, IsAssumed: true)),
        Throws.InvalidOperationException.With.Message.Contains("no reason"));

    [Test]
    public void A_transaction_without_an_invocation_does_not_precede_itself() => Assert.That(
        ProofOf(InTurn.Completions("w x 1 | r x 1; w x 2 | r x 1")).Reason(0, new VersionEdge(2, 0, OrderLevel.Process, IsAssumed: true)),
        Is.EqualTo("#1 wrote 2 and completed before #2 began and read 1, both by process 0"));

    private static string Explain(string history, DependencyKind kind) =>
        ProofOf(InTurn.Table(history)).Explain(new NamedTransaction(0, "T1"), new NamedTransaction(1, "T2"), new Dependency(kind, OrderLevel.Data));

    private static RegisterProof ProofOf(TransactionTable table)
    {
        var index = new KeyIndex(table);
        var sources = new RegisterSources(index);
        var orders = new RegisterOrders(index, new StepChains(table), sources, [.. Enumerable.Repeat(true, table.Count)], OrderLevel.Data, OrderLevel.Data, InTurn.Budget());
        orders.LoadKey(0);
        return new RegisterProof(index, sources, orders);
    }
}
