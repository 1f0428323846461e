using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

internal sealed class DependencyMaskTests
{
    [Test]
    public void The_level_alone_decides_on_the_order_of_processes_and_of_time([Values] OrderLevel level) =>
        Assert.That(DependencyMask.Of(level, DependencyKind.Process, DependencyKind.RealTime), Is.EqualTo(DependencyMask.Of(level)));

    [Test]
    public void A_kind_may_be_named_twice() => Assert.That(
        DependencyMask.Of(OrderLevel.Data, DependencyKind.WriteRead, DependencyKind.WriteRead),
        Is.EqualTo(DependencyMask.Of(OrderLevel.Data, DependencyKind.WriteRead)));
}
