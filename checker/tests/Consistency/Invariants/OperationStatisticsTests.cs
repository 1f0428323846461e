using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using static Elastickv.Jepsen.Checker.Tests.Consistency.Invariants.InvariantRun;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants;

internal sealed class OperationStatisticsTests
{
    [Test]
    public void Operations_are_counted_by_how_they_ended()
    {
        var result = Check("stats", new HistoryBuilder().Does("fly", 1, 0, 1).Does("fly", 1, 2, 3).Does("fly", 1, 4, 5, OperationType.Fail).Does("swim", 1, 6, 7, OperationType.Info));

        Assert.Multiple(() =>
        {
            Assert.That((result.Looked["fly-ok"], result.Looked["fly-fail"], result.Looked["swim-info"]), Is.EqualTo((2L, 1L, 1L)));
            Assert.That(result.Findings.Single().Kind, Is.EqualTo("never-succeeded"));
        });
    }

    [TestCase("fly? 1; fly? 2", "never-succeeded #1: No fly succeeded; the first attempt was #1 (fly 1 by process 0, outcome unknown).")]
    [TestCase("fly! 1; fly 2; fly! 3", "")]
    public void One_success_of_each_kind_is_enough(string history, string expected) => Assert.That(CallScript.Told("stats", history), Is.EqualTo(expected));

    [TestCase("fly; fly; fly!", "fly-fail 1, fly-ok 2, operations 3, reads 2")]
    public void Every_successful_operation_is_counted_as_checked(string history, string expected) => Assert.That(CallScript.Counted("stats", history), Is.EqualTo(expected));

    [TestCase("fly! 1", "never-succeeded #1: No fly succeeded; the first attempt was #1 (fly 1 by process 0, failed).")]
    public void A_failed_operation_is_not_reported_as_indeterminate(string history, string expected) => Assert.That(CallScript.Told("stats", history), Is.EqualTo(expected));
}
