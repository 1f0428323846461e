using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Models;

internal sealed class UnorderedQueueModelTests
{
    [TestCase("dequeue ?; drain [1 2]", Verdict.Valid)]
    [TestCase("dequeue ?; drain [1 3]", Verdict.Valid)]
    [TestCase("dequeue ?; drain [2 3]", Verdict.Valid)]
    [TestCase("dequeue ?; drain [1 2 3]", Verdict.Valid)]
    [TestCase("dequeue ?; drain [1]", Verdict.Invalid)]
    [TestCase("dequeue ?; drain [1 2]; dequeue 3", Verdict.Invalid)]
    [TestCase("dequeue ?; dequeue ?; drain [2]", Verdict.Valid)]
    [TestCase("drain [1 2]; dequeue ?", Verdict.Invalid)]
    public void An_unknown_dequeue_may_have_taken_any_one_element_that_a_drain_misses(string calls, Verdict verdict) =>
        Assert.That(LinearizableModel.UnorderedQueue().Decide(Sketch.Of($"enqueue 1; enqueue 2; enqueue 3; {calls}"), Budgets.Of()).Verdict, Is.EqualTo(verdict));

    [Test]
    public void After_an_indeterminate_dequeue_the_state_shows_how_many_elements_remain()
    {
        var before = ElementBag.Empty.With(1).With(2).With(2);
        new UnorderedQueueModel().Step(before, Sketch.One("dequeue ?"), out var after);

        Assert.That((after.ToString(), after.Equals(before)), Is.EqualTo(("2 of {1 2 2}", false)));
    }
}
