using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Values;

internal sealed class RetainedWritesTests
{
    [TestCase(false, ExpectedResult = true)]
    [TestCase(true, ExpectedResult = false)]
    public bool A_row_above_the_retention_mark_is_dated_only_by_a_value_that_it_does_not_repeat(bool repeats)
    {
        var retained = new RetainedWrites(Sketch.State("n1", 9, Sketch.Meta("min_retained_ts", 50)));
        var early = Written(1, 2);

        retained.Take(Sealer.Clear("item", 60, [1]).Stored(), early);
        retained.Take(Sealer.Clear("item", 40, [1]).Stored(), repeats ? early : null);

        return retained.Includes(Written(3, 4));
    }

    private static WrittenValue Written(long invoked, long acknowledged) =>
        new("item", default, Phase.Phase0, invoked, acknowledged);
}
