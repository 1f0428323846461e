using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.VersionOrders;

internal sealed class AppendOrdersTests
{
    [Test]
    public void An_element_that_was_appended_twice_is_not_forgotten_over_later_keys() =>
        Assert.That(new DrawnHistory("append x 1 | append x 1 | append y 1").OrdersOfLists().WrittenTwice, Is.EqualTo(1));

    [Test]
    public void A_branch_without_elements_contradicts_no_read()
    {
        var history = new DrawnHistory("append x 1 | append x 2 | r x [2 1]");
        history.Table.Lists.Start(key: 0);
        Assert.That(history.OrdersOfLists().Of(0).ToArray(), Is.EqualTo(new[] { 1, 0 }));
    }

    [TestCase("r x [9] | r y [9]", false)]
    [TestCase("r x [] | r y [9 9]", true)]
    public void An_element_never_appended_is_a_duplicate_only_within_one_list(string history, bool expected) =>
        Assert.That(new DrawnHistory(history).OrdersOfLists().HasConflictingReads(1), Is.EqualTo(expected));

    [Test]
    public void The_first_duplicate_is_reported_with_the_first_read_that_shows_it()
    {
        var log = new AnomalyLog();
        _ = new AppendOrders(new DrawnHistory("0-1: append x 1; append x 2 | 2-3: r x [1 1] | 4-5: r x [1 1 2 2]").Index, log);
        Assert.That(log.Kept.Single().Summary, Does.StartWith("#3 "));
    }
}
