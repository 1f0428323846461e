using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Anomalies;

internal sealed class CycleNameTests
{
    [Test]
    public void Cycle_names_are_unique_and_known_to_the_consistency_models() => Assert.That(
        Enum.GetValues<CycleClass>().SelectMany(_ => Enum.GetValues<OrderLevel>(), CycleName.Of), Is.Unique.And.SubsetOf(ConsistencyModels.AnomalyNames));

    [TestCase(99, 0, "not a class of cycles")]
    [TestCase(0, 99, "not a level")]
    public void An_invalid_cycle_class_or_level_throws(int type, int level, string expected) =>
        Assert.That(() => CycleName.Of((CycleClass)type, (OrderLevel)level), Throws.TypeOf<ArgumentOutOfRangeException>().With.Message.StartsWith(expected));
}
