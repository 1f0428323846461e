using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

internal sealed class LateRowsTests
{
    [TestCase(9UL, 10UL)]
    [TestCase(10UL, 10UL)]
    [TestCase(11UL, null)]
    [TestCase(0UL, null)]
    public void A_snapshot_is_compared_with_an_earlier_one_and_never_with_itself(ulong above, ulong? baseline)
    {
        var image = Sketch.Node("n1").WithSnapshot(10).WithSnapshot(20).Image("final");

        Assert.That(new LateRows(image).FindBaseline(above, RowSources.Of(image).Last())?.Index, Is.EqualTo(baseline));
    }
}
