using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Analyses;

internal sealed class AppendAnalysisTests
{
    [TestCase("append x 1 | append x 2; append y 1 | append x 3 | r y [1]; r x [1 2 3]", 0)]
    [TestCase("append x 1 | append x 2; append y 1 | r y [1]; r x [1 2]", 0)]
    [TestCase("append x 1 | append x 2; append y 1 | r y [1]; r x [1]", 1)]
    [TestCase("append x 1 | append x 2; append y 1 | r y [1]; r x [1] | r x [1 2]", 1)]
    public void A_read_is_fractured_if_it_ends_before_an_append_of_a_transaction_that_it_saw(string history, int expected) =>
        Assert.That(InTurn.Analysed(history, "read-atomic").Log.Counts.GetValueOrDefault(AnomalyName.FracturedRead), Is.EqualTo(expected));

    [Test]
    public void A_serial_order_needs_no_memory_for_pairs_of_unread_appends() =>
        Assert.That(InTurn.Analysed(InTurn.Times(100, i => $"r y []; append x {i}"), "serializable", bytes: 40_000).Log.Counts, Is.Empty);
}
