using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Anomalies;

public sealed class CycleNameTests
{
    [Test]
    public void Every_cycle_has_a_name_of_its_own_that_the_models_know() => Assert.That(
        Enum.GetValues<CycleClass>().SelectMany(_ => Enum.GetValues<OrderLevel>(), CycleName.Of), Is.Unique.And.SubsetOf(ConsistencyModels.AnomalyNames));

    [TestCase(99, 0, "not a class of cycles")]
    [TestCase(0, 99, "not a level")]
    public void What_is_no_cycle_has_no_name(int type, int level, string expected) =>
        Assert.That(() => CycleName.Of((CycleClass)type, (OrderLevel)level), Throws.TypeOf<ArgumentOutOfRangeException>().With.Message.StartsWith(expected));
}
