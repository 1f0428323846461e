using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Cli.Tests.Rollouts;

[TestFixture]
internal sealed class ValueShapeNamesTests
{
    [Test]
    public void Every_shape_has_a_name() => Assert.That(ValueShapeNames.All.Select(ValueShapeNames.Parse), Is.EquivalentTo(Enum.GetValues<ValueShape>()));

    [Test]
    public void An_unknown_shape_name_is_rejected_with_the_valid_names() =>
        Assert.That(Assert.Throws<BadInputException>(() => ValueShapeNames.Parse("round"))!.Message, Does.Contain("0x01-first"));
}
