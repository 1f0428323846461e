using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Tests.Evidence;

internal sealed class TouchedClocksTests
{
    private const long Second = 1_000_000_000;

    [Test]
    public void Clocks_are_trusted_until_the_first_clock_change()
    {
        var kill = new RunEvent(Second, RunEventKind.FaultBegin, "kill", ["n1"], null);
        var node = new RunEvent(9 * Second, RunEventKind.FaultBegin, "clock-jump", ["n1"], null);
        var machine = new RunEvent(6 * Second, RunEventKind.Note, RunNote.ClockSet, [], "by +7.0 s");

        Assert.That(TouchedClocks.Since([kill]), Is.EqualTo(long.MaxValue));
        Assert.That(TouchedClocks.Since([kill, node]), Is.EqualTo(9 * Second));
        Assert.That(TouchedClocks.Since([kill, machine, node]), Is.EqualTo(5 * Second), "it is noticed a little later");
    }
}
