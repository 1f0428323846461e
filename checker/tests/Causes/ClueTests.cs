using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Causes;

internal sealed class ClueTests
{
    [TestCase(-1, null)]
    [TestCase(0, 5L)]
    [TestCase(1, 7L)]
    [TestCase(2, null)]
    public void A_finding_gets_a_time_only_from_an_operation_in_the_history(long index, long? time) =>
        Assert.That(
            new Clue(
                new HistoryBuilder().Read(1, 5, 7).ToRun(),
                "",
                new Finding("stale", "") { Operations = [index] },
                isViolation: true).Time,
            Is.EqualTo(time));
}
