using Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.VersionOrders;

internal sealed class RegisterSourcesTests
{
    [Test]
    public void A_value_that_was_written_twice_is_not_forgotten_over_later_keys() =>
        Assert.That(new RegisterSources(new DrawnHistory("w x 1 | w x 1 | w y 1").Index).WrittenTwice, Is.EqualTo(1));

    [Test]
    public void Only_a_transaction_that_was_read_and_did_not_fail_is_observed()
    {
        var history = new DrawnHistory("0-1 info: w x 1 | 0-1 info: w x 2 | 0-1 fail: w y 3 | r x 2; r y 3");
        Assert.That(new RegisterSources(history.Index).IsObserved, Is.EqualTo(new[] { false, true, false, false }));
    }
}
