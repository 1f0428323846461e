using Elastickv.Jepsen.Checker.Consistency.Transactions.Descriptions;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Descriptions;

internal sealed class AppendAnomalyTests
{
    [Test]
    public void The_first_read_that_shows_the_element_is_named() => Assert.That(
        AppendAnomaly.Duplicate(InTurn.Index("append x 1 | r x [1] | r x [1 1] | r x [1 1]"), key: 0, branch: 0, position: 1).Summary,
        Is.EqualTo("#5 read x as [1 1], with 1 twice."));

    [Test]
    public void Describing_an_element_that_was_never_read_throws() => Assert.That(
        () => AppendAnomaly.Duplicate(InTurn.Index("r x [1]"), key: 0, branch: 0, position: 1),
        Throws.InvalidOperationException.With.Message.Contains("has a reader"));
}
