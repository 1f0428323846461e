using Elastickv.Jepsen.Checker.Consistency.Linearizability.Queues;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Queues;

internal sealed class UndrainedCallsTests
{
    [TestCase("enqueue 1; enqueue 2; drain [1 2]; enqueue 3", "enqueue 1 @0-1; enqueue 2 @2-3; dequeue 1 @4-5; dequeue 2 @6-7; dequeue nil @8-9; enqueue 3 @10-11")]
    [TestCase("enqueue 1 ? @0-99; drain [1]", "enqueue 1 @0-1; dequeue 1 @2-3; dequeue nil @4-5")]
    [TestCase("dequeue 1 @0-15; enqueue 1 ?; drain []", "dequeue 1 @0-3; enqueue 1 @1-2; dequeue nil @4-5")]
    [TestCase("enqueue 1; dequeue ?; enqueue 2 ?; drain []", "enqueue 1 @0-1; dequeue 1 @2-3; dequeue nil @4-5")]
    [TestCase("enqueue 1; drain [] @10-25; drain [1]", "enqueue 1 @0-1; dequeue 1 @2-3; dequeue nil @4-5")]
    public void Drains_become_dequeues_and_indeterminate_calls_get_a_consistent_outcome(string calls, string expected)
    {
        var undrained = UndrainedCalls.Of(Sketch.Of(calls))!;
        var told = Enumerable.Range(0, undrained.Count).Select(undrained.Full).Select(call => $"{call.Function} {call.Value} @{call.Start}-{call.End}");

        Assert.That(string.Join("; ", told), Is.EqualTo(expected));
    }

    [TestCase("enqueue 1; drain []")]
    [TestCase("drain [nil]")]
    [TestCase("dequeue 1; enqueue 1 ?; drain []")]
    public void Drains_are_not_rewritten_if_no_outcome_is_consistent(string calls) => Assert.That(UndrainedCalls.Of(Sketch.Of(calls)), Is.Null);

    [TestCase("enqueue 1 @0-99; drain []")]
    [TestCase("drain [] @0-99; enqueue 1")]
    [TestCase("drain [] @0-3; drain [] @1-99; enqueue 1")]
    public void Drains_are_not_rewritten_if_another_call_overlaps_them(string calls) => Assert.That(UndrainedCalls.Of(Sketch.Of(calls)), Is.Null);
}
