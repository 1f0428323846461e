using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Explanations;

namespace Elastickv.Jepsen.Checker.Tests.Evidence;

internal sealed class LeadershipTests
{
    [TestCase(45.0, ExpectedResult = false)]
    [TestCase(46.09, ExpectedResult = true)]
    [TestCase(49.9, ExpectedResult = true)]
    [TestCase(50.1, ExpectedResult = false)]
    public bool A_successor_may_serve_just_before_the_loss_of_the_leader_is_seen(double time)
    {
        var sketch = new RunSketch().Elect(10, "n1").Elect(50, "n3")
            .Event(46.12, RaftObserved.Kind, "leader-lost", "n3", new RaftObserved(RaftChange.LeaderLost, 2));

        return new Leadership(sketch.Run.Timeline).MayHaveTakenOver("n2", RunSketch.At(time));
    }
}
