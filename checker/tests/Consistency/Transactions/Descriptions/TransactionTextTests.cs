using Elastickv.Jepsen.Checker.Consistency.Transactions.Descriptions;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Descriptions;

internal sealed class TransactionTextTests
{
    [TestCase("[]", "[]")]
    [TestCase("[1 2 3 4 5 6]", "[1 2 3 4 5 6]")]
    [TestCase("[1 2 3 4 5 6 7]", "[… 2 3 4 5 6 7]")]
    public void Of_a_list_the_last_six_elements_are_shown(string list, string expected) =>
        Assert.That(TransactionText.ListAt(InTurn.Table($"r x {list}"), 0), Is.EqualTo(expected));

    [TestCase(12, "[w x 12], by process 100 at n1")]
    [TestCase(13, "[w x 12] …, by process 100 at n1")]
    public void Of_a_transaction_the_first_twelve_steps_are_shown(int steps, string end) =>
        Assert.That(TransactionText.Line(InTurn.Table(string.Join("; ", Enumerable.Range(1, steps).Select(i => $"w x {i}"))), 0), Does.EndWith(end));
}
