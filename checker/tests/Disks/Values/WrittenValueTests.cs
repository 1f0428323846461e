using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Values;

internal sealed class WrittenValueTests
{
    [TestCase(false, 3L, false, 7L, false, 3L, 7L)]
    [TestCase(false, 3L, false, null, false, 3L, null)]
    [TestCase(false, 3L, true, null, false, 3L, 3L)]
    [TestCase(false, null, false, 7L, false, 7L, null)]
    [TestCase(true, null, true, null, true, null, null)]
    public void A_value_written_twice_failed_if_both_did_and_is_settled_once_both_are_answered(
        bool firstFailed, long? first, bool secondFailed, long? second, bool failed, long? acknowledged, long? settled)
    {
        var value = new WrittenValue("k", default, Phase.Phase0, 0, first) { Failed = firstFailed };

        value.AddWrite(secondFailed, second);

        Assert.That((value.Writes, value.IsWhole, value.Failed, value.Acknowledged, value.Settled), Is.EqualTo((2, true, failed, acknowledged, settled)));
    }
}
