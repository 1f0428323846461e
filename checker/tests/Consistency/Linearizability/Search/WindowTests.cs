using Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Search;

internal sealed class WindowTests
{
    [TestCase(0, 0, false)]
    [TestCase(1, 1, false)]
    [TestCase(2, 3, true)]
    [TestCase(3, -1, true)]
    public void The_window_extends_to_the_first_completion_of_an_unlinearized_call(int placed, int stuck, bool coversUnknown)
    {
        var partition = Sketch.Of("write 1; write 2; write 3 ?; write 4");
        var events = new EventList(partition.Calls);
        var window = new Window(events, new Alphabet(partition, call => call.IsRead), partition);
        Assert.That(window.Stuck, Is.EqualTo(-1));

        foreach (var call in new[] { 0, 1, 3 }.Take(placed))
            events.Lift(call);
        window.Scan();
        Assert.That((window.Stuck, window.Covers(2)), Is.EqualTo((stuck, coversUnknown)));
    }
}
