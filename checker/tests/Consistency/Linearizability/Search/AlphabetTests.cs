using Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Search;

internal sealed class AlphabetTests
{
    [TestCase("dequeue; dequeue", 1)]
    [TestCase("dequeue; dequeue ?", 2)]
    [TestCase("enqueue 1; enqueue 1 ?", 1)]
    [TestCase("enqueue 1; enqueue 2", 2)]
    [TestCase("cas [1 2]; cas [1 2] ?", 1)]
    public void The_outcome_distinguishes_call_kinds_only_when_the_value_is_a_response(string calls, int kinds) =>
        Assert.That(new Alphabet(Sketch.Of(calls), call => call.Function is not "enqueue").Count, Is.EqualTo(kinds));
}
