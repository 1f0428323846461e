using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Operations;

internal sealed class ExcerptsTests
{
    [TestCase(new[] { 0 }, "[…]")]
    [TestCase(new[] { 0, 1 }, "[1 …]")]
    [TestCase(new[] { 0, 2 }, "[… 2 …]")]
    [TestCase(new[] { 0, 1, 3 }, "[1 … 3]")]
    [TestCase(new[] { 0, 1, 2, 3 }, "[1 2 3]")]
    public void An_excerpt_marks_list_elements_appended_by_omitted_transactions(int[] kept, string list) => Assert.That(
        InTurn.Lines(new Excerpts(InTurn.Index("r x [1 2 3]; r y [] | append x 1 | append x 2 | append x 3")).Of(kept))[0],
        Is.EqualTo($"#1: [r x {list}] [r y []], by process 100 at n1"));

    [Test]
    public void An_empty_list_is_not_taken_for_one_that_lost_all_its_elements()
    {
        var excerpt = new Excerpts(InTurn.Index("r x [1]; r y [] | append x 1")).Of([0]);

        Assert.That(ListRead.Unpack(excerpt.Steps[1].Value), Is.EqualTo(default(ListRead)).And.Not.EqualTo(ListRead.Unpack(excerpt.Steps[0].Value)));
    }

    [Test]
    public void An_excerpt_elides_register_values_written_by_omitted_transactions() => Assert.That(
        InTurn.Lines(new Excerpts(InTurn.Index("w y 1 | r x 7; r y 1; r z nil")).Of([1])), Is.EqualTo(["#3: [r x 7] [r y …] [r z nil], by process 101 at n1"]));

    [Test]
    public void An_excerpt_preserves_a_failure_at_the_first_event() => Assert.That(
        InTurn.Lines(new Excerpts(new KeyIndex(InTurn.Completions("fail w x 1 | r x 1"))).Of([0, 1])),
        Is.EqualTo(["#0: [w x 1], by process 0 at n1, failed", "#1: [r x 1], by process 0 at n1"]));

    [TestCase("r x [2 7 1] | append x 1 | append x 2 | append x 3", new[] { 2, 1 })]
    [TestCase("r x 1; w y 1 | fail w x 1", new[] { 1 })]
    [TestCase("r x 1 | fail w x 1 | w x 1 | fail w x 1", new[] { 2 })]
    public void WritersFor_prefers_writers_that_did_not_fail(string history, int[] writers) =>
        Assert.That(new Excerpts(InTurn.Index(history)).WritersFor(0), Is.EqualTo(writers));
}
