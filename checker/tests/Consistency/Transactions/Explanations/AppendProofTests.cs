using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Descriptions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Explanations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Explanations;

/// <summary>Why the first transaction of a history, T1, is before the second, T2.</summary>
[TestFixture]
internal sealed class AppendProofTests
{
    [TestCase("append x 1 | append x 2 | r x [1] | r x [1 2]", "#7")]
    [TestCase("append x 1; r x [1 2] | append x 2", "T1")]
    [TestCase("append x 1 | append x 2; r x [1 2]", "T2")]
    [TestCase("append y 1; append x 1 | append x 2 | append y 2 | r y [1 2]; r x [1 2]", "#7")]
    public void The_order_of_two_appends_is_proven_by_the_first_read_of_both(string history, string reader) =>
        Assert.That(
            Explain(InTurn.Index(history), DependencyKind.WriteWrite),
            Does.Contain("T1 appended 1 to x").And.Contain("T2 appended 2").And.Contain($"{reader} read"));

    [TestCase("append x 1 | append x 2; r x [1 2]", "x as [1]")]
    [TestCase("append x 1 | r x [1 2 7] | fail append x 2", "x as [1 2 7]")]
    [TestCase("append x 1 | r x []; r x []; r x [1]", "x as [1]")]
    [TestCase("append x 1; append y 1 | r x []; r x [1 2]; r y [1] | fail append x 2", "y as [1]")]
    public void A_first_read_depends_on_the_last_that_others_committed_and_a_later_one_on_its_last_element(string history, string read) =>
        Assert.That(Explain(InTurn.Index(history), DependencyKind.WriteRead), Is.EqualTo($"T2 read {read}, whose 1 was appended by T1"));

    [Test]
    public void Explaining_a_dependency_without_evidence_throws([Values] DependencyKind kind) => Assert.That(
        () => Explain(InTurn.Index("r x []; append x 1 | r y []; append y 1"), kind), Throws.InvalidOperationException.With.Message.EqualTo($"nothing proves the {kind}"));

    [Test]
    public void Explaining_an_append_order_without_a_reader_throws()
    {
        var index = InTurn.Index("append x 1 | append x 2 | r x [1]");
        index.Table.Lists[0].Add(ValueCodes.OfSmall(2));

        Assert.That(
            () => Explain(index, DependencyKind.WriteWrite), Throws.InvalidOperationException.With.Message.Contains("without a read"));
    }

    private static string Explain(KeyIndex index, DependencyKind kind)
    {
        bool[] committed = [.. index.Table.Rows.ToArray().Select(row => row.Outcome == OperationType.Ok)];
        return new AppendProof(index, new StepChains(index.Table), new AppendOrders(index, new AnomalyLog()), committed)
            .Explain(new NamedTransaction(0, "T1"), new NamedTransaction(1, "T2"), new Dependency(kind, OrderLevel.Data));
    }
}
