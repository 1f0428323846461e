using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.SortedSets;

internal sealed class SortedSetCheckTests
{
    [TestCase("add [a 1]; read [[a 1] [a 1]]", "wrong-order #3: #3 (read [[a 1] [a 1]] by process 1) is not a valid result for a sorted set: a appears twice.")]
    [TestCase("add/y [a 1]; read/z [[a 1]]", "garbage-read #3: #3 (read [[a 1]] by process 1) saw a, which no operation could have added.")]
    [TestCase("pop 1", "not-in-model: the sorted set model does not support the operation pop 1.")]
    [TestCase("add/z [a 1]; incr/z a -> [a 2]; read/z [[a 2]]", "")]
    [TestCase("incr a; add! [b 1]; read [[a 1]]", "")]
    public void Impossible_sorted_set_histories_have_the_expected_findings(string history, string expected) => Assert.That(CallScript.Told("sorted-set", history), Is.EqualTo(expected));

    [TestCase("add [a 1]; add [b 2]; incr c -> [c 1]; read [[a 1] [c 1] [b 2]]; read?", "members 3, operations 5, reads 1")]
    public void Members_and_completed_reads_are_counted(string history, string expected) => Assert.That(CallScript.Counted("sorted-set", history), Is.EqualTo(expected));

    [TestCase(new[] { 0, 2 }, "operation 2: process 7 invokes an operation before its previous one has completed")]
    [TestCase(new[] { 1 }, "operation 1: process 7 completes an operation that it did not invoke")]
    [TestCase(new[] { 0, 3 }, "operation 3: process 7 invoked remove and completes read")]
    public void Unpaired_events_are_a_malformed_history(int[] kept, string expected)
    {
        var events = CallScript.Events("7:remove a; 7:read []");
        var check = new SortedSetCheck(new CheckRequest());
        Array.ForEach(kept, index => check.Add(events[index]));

        Assert.That(
            () => check.Decide(SearchLimits.Default, CancellationToken.None),
            Throws.TypeOf<MalformedHistoryException>().With.Message.EqualTo(expected));
    }

    [Test]
    public void Reading_a_score_whose_add_failed_is_invalid() => Assert.That(CallScript.Check("sorted-set", "add! [a 1]; read [[a 1]]").Verdict, Is.EqualTo(Verdict.Invalid));

    [Test]
    public void An_operation_that_never_ended_is_counted()
    {
        var run = new RunRecord { History = new History(CallScript.Events("read []; remove a")[..3]) };

        Assert.That(new ModelChecker("scores", "sorted-set").Check(run, CancellationToken.None).Looked["operations"], Is.EqualTo(2));
    }
}
