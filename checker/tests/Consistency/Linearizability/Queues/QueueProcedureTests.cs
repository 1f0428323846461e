using Elastickv.Jepsen.Checker.Consistency.Linearizability.Queues;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Queues;

internal sealed class QueueProcedureTests
{
    [TestCase("dequeue 8; dequeue 9", "garbage-read", "n0")]
    [TestCase("dequeue 8; enqueue 1; dequeue 1; dequeue 1", "garbage-read", "n0")]
    [TestCase("dequeue 8; dequeue 1; enqueue 1", "garbage-read", "n0")]
    [TestCase("enqueue 1; enqueue 2; dequeue 1; dequeue 2; dequeue 1", "dequeued-twice", "n4")]
    [TestCase("enqueue 1; enqueue 2; dequeue 2", "out-of-order", "n2")]
    public void The_first_impossible_dequeue_is_reported(string calls, string kind, string node)
    {
        var finding = new QueueProcedure().Decide(Sketch.Of(calls), Budgets.Of())!.Finding!;

        Assert.That((finding.Kind, finding.Node), Is.EqualTo((kind, node)));
    }

    [TestCase("enqueue 1; dequeue ?; dequeue 1", Verdict.Valid)]
    [TestCase("enqueue 1 ?; dequeue ?; dequeue nil", Verdict.Valid)]
    [TestCase("enqueue 1; dequeue ?; dequeue nil", null)]
    public void An_unknown_dequeue_only_matters_where_an_element_is_missing(string calls, Verdict? verdict) =>
        Assert.That(new QueueProcedure().Decide(Sketch.Of(calls), Budgets.Of())?.Verdict, Is.EqualTo(verdict));

    [TestCase(5, false)]
    [TestCase(6, true)]
    public void An_inversion_requires_one_enqueue_to_complete_before_the_other_starts(int came, bool overtakes) => Assert.That(
        QueueOrder.FindInversion([new QueueElement(0, 0, 5), new QueueElement(1, came, 7) { Dequeue = 2, DequeueStart = 8, DequeueEnd = 9 }]).HasValue,
        Is.EqualTo(overtakes));

    [TestCase(5, 0)]
    [TestCase(6, null)]
    public void Occupied_intervals_merge_unless_there_is_a_gap(int secondIsIn, int? enqueue) =>
        Assert.That(NonEmptyIntervals.Of([new QueueElement(0, 0, 1) { DequeueStart = 5 }, new QueueElement(1, 2, secondIsIn)]).Covering(3, 8), Is.EqualTo(enqueue));
}
