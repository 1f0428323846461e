using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;
using static Elastickv.Jepsen.Checker.Tests.Consistency.Invariants.InvariantRun;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants;

internal sealed class TotalQueueTests
{
    private static HistoryBuilder Two => new HistoryBuilder().Does("enqueue", 1, 0, 1).Does("enqueue", 2, 2, 3);

    [Test]
    public void A_queue_that_returns_every_enqueued_element_is_valid() =>
        Assert.That(
            Check("total-queue", Two.Does("dequeue", 1, 4, 5).Does("drain", List(2), 6, 7)).Verdict,
            Is.EqualTo(Verdict.Valid));

    [Test]
    public void An_element_still_missing_after_a_drain_is_lost() => IsOnly("lost", Check("total-queue", Two.Does("dequeue", 2, 4, 5).Does("drain", List(), 6, 7)));

    [Test]
    public void An_indeterminate_dequeue_may_account_for_a_missing_element()
    {
        var result = Check("total-queue", Two.Does("dequeue", default, 4, 5, OperationType.Info).Does("drain", List(2), 6, 7));

        Assert.That((result.Verdict, result.Looked["perhaps-taken"]), Is.EqualTo((Verdict.Valid, 1L)));
    }

    [Test]
    public void Elements_left_in_an_undrained_queue_make_the_verdict_unknown() =>
        Assert.That(Check("total-queue", Two.Does("dequeue", 1, 4, 5)).Verdict, Is.EqualTo(Verdict.Unknown));

    [Test]
    public void An_element_whose_enqueue_failed_is_unexpected() =>
        IsOnly("unexpected", Check("total-queue", new HistoryBuilder().Does("enqueue", 1, 0, 1, OperationType.Fail).Does("drain", List(1), 2, 3)));

    [Test]
    public void An_element_dequeued_twice_is_duplicated() => IsOnly("duplicated", Check("total-queue", Two.Does("dequeue", 1, 4, 5).Does("drain", List(1, 2), 6, 7)));

    [Test]
    public void An_enqueue_of_unknown_outcome_that_comes_out_is_recovered()
    {
        var result = Check("total-queue", new HistoryBuilder().Does("enqueue", 1, 0, 1, OperationType.Info).Does("drain", List(1), 2, 3));

        Assert.That((result.Verdict, result.Looked["recovered"]), Is.EqualTo((Verdict.Valid, 1L)));
    }

    [Test]
    public void An_element_that_is_overtaken_is_out_of_order() =>
        IsOnly("out-of-order", Check("total-queue", Two.Does("dequeue", 2, 4, 5).Does("dequeue", 1, 6, 7).Does("drain", List(), 8, 9)));

    [Test]
    public void A_drain_returns_its_elements_in_order() => IsOnly("out-of-order", Check("total-queue", Two.Does("drain", List(2, 1), 4, 5)));

    [Test]
    public void Elements_that_were_put_in_at_the_same_time_may_be_drained_in_any_order() => Assert.That(
        Check("total-queue", new HistoryBuilder().Does("enqueue", 1, 0, 2).Does("enqueue", 2, 1, 3).Does("drain", List(2, 1), 4, 5)).Verdict, Is.EqualTo(Verdict.Valid));

    [TestCase("fifo")]
    [TestCase("unordered")]
    public void A_dequeue_before_its_enqueue_is_a_future_read(string consistency) => IsOnly(
        "future-read", Check("total-queue", new HistoryBuilder().Does("dequeue", 1, 0, 1).Does("enqueue", 1, 2, 3).Does("drain", List(), 4, 5), consistency));

    [Test]
    public void Unordered_consistency_ignores_the_dequeue_order() => Assert.That(
        Check("total-queue", Two.Does("dequeue", 2, 4, 5).Does("dequeue", 1, 6, 7).Does("drain", List(), 8, 9), "unordered").Verdict,
        Is.EqualTo(Verdict.Valid));

    [TestCase("dequeue 1", "unexpected #1: #1 (dequeue 1 by process 0) dequeued 1, which no operation could have enqueued.")]
    [TestCase("dequeue 1; enqueue 1", "future-read #1 #3: #1 (dequeue 1 by process 0) dequeued 1 before any enqueue of it began.")]
    [TestCase(
        "enqueue 7; dequeue 7; dequeue 7; dequeue 7",
        "duplicated #1 #5 #7: 7 was enqueued at most 1 times, but dequeued 3 times: #5 (dequeue 7 by process 2), #7 (dequeue 7 by process 3).")]
    [TestCase("enqueue 1; dequeue", "lost #1 #3: 1 is lost: #1 (enqueue 1 by process 0) enqueued it, it was never dequeued, and #3 found the queue empty.")]
    [TestCase(
        "enqueue 7; enqueue 8; enqueue 9; dequeue?; drain []",
        "lost #1 #3 #9: lost elements: 3 were enqueued and never dequeued, such as 7, and dequeues with an unknown outcome account for at most 1.")]
    [TestCase("enqueue 1; enqueue 2", "not-drained: 2 elements were not dequeued, but the queue was never seen empty: drain it at the end of the test.")]
    [TestCase("fly 1", "not-in-model: the queue model does not support the operation #1 (fly 1 by process 0).")]
    public void Queue_findings_have_the_expected_messages(string history, string expected) => Assert.That(CallScript.Told("total-queue", history), Is.EqualTo(expected));

    [TestCase("dequeue; enqueue 1", "")]
    [TestCase("enqueue 1; dequeue 1", "")]
    [TestCase("enqueue [1 2]; dequeue [1 2]", "")]
    [TestCase("enqueue 1; enqueue 2; drain?; drain []", "")]
    [TestCase("enqueue 1; dequeue!; drain!; drain []", "lost #1 #7")]
    [TestCase("enqueue 1; enqueue 2; dequeue?; drain []", "lost #1 #3 #7")]
    [TestCase("enqueue 1; dequeue 1; enqueue 1; dequeue 1", "")]
    [TestCase("enqueue 1; dequeue 1; dequeue 1; enqueue 1", "future-read #1 #5 #7")]
    [TestCase("enqueue 1; enqueue 2; enqueue 3; drain [1 3 2]", "out-of-order #3 #5 #7")]
    [TestCase("enqueue 1; enqueue 2; dequeue 2; dequeue 1", "out-of-order #1 #3 #5 #7")]
    [TestCase("enqueue? 1; enqueue 2; drain [2 1]", "")]
    public void Only_definite_queue_violations_are_reported(string history, string expected) => Assert.That(CallScript.Found("total-queue", history), Is.EqualTo(expected));

    [TestCase("enqueue 1; dequeue?; drain [1]", "operations 3, perhaps-taken 0, reads 1")]
    public void An_acknowledged_and_dequeued_element_is_not_counted_as_recovered_or_perhaps_taken(string history, string expected) =>
        Assert.That(CallScript.Counted("total-queue", history), Is.EqualTo(expected));

    [TestCase("enqueue 1; drain [1]; enqueue 1", "")]
    [TestCase("enqueue 1; drain []; enqueue 1", "lost #1 #3")]
    [TestCase("enqueue 1 @0-1; enqueue 1 @2-20; enqueue 1 @3-4; drain [1] @5-6", "lost #1 #6")]
    public void A_value_that_is_put_in_again_after_the_last_drain_may_still_be_there(string history, string expected) =>
        Assert.That(CallScript.Found("total-queue", history), Is.EqualTo(expected));

    [TestCase("enqueue/a 1; enqueue/b 2; drain/b nil -> [2]; drain/a nil -> [1]", true)]
    [TestCase("enqueue/a 1; enqueue/a 2; enqueue/b 2; enqueue/b 1; drain/b nil -> [2 1]; drain/a nil -> [1 2]", true)]
    [TestCase("enqueue/a 1; drain nil -> [1]", true)]
    [TestCase("enqueue/a 1; drain/b nil -> [1]", false)]
    public void Each_key_is_a_queue_of_its_own(string history, bool isRight) => Assert.That(CallScript.Found("total-queue", history), isRight ? Is.Empty : Does.StartWith("unexpected"));

    private static OperationValue List(params long[] elements) => OperationValue.Of([.. elements.Select(element => OperationValue.Of(element))]);
}
