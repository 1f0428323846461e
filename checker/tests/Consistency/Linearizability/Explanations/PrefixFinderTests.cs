using Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Explanations;

internal sealed class PrefixFinderTests
{
    [TestCase(1, new[] { 1 })]
    [TestCase(2, new[] { 1, Call.Never })]
    [TestCase(3, new[] { 1, 3 })]
    [TestCase(4, new[] { 1, 3 })]
    [TestCase(5, new[] { 1, 3, 5 })]
    public void A_prefix_includes_its_last_event_but_no_unfinished_read(int position, int[] ends) =>
        Assert.That(Undecided().Cut(Sketch.Of("write 1; write 2; read 1"), position).Calls.ToArray().Select(call => call.End), Is.EqualTo(ends));

    [Test]
    public void An_undecided_prefix_search_falls_back_to_the_last_completion() =>
        Assert.That(Undecided().FindEnd(Sketch.Of("write 1; read 2; read 1"), likely: 3), Is.EqualTo((5, false)));

    private static PrefixFinder Undecided() => new(_ => Verdict.Unknown, call => call.IsRead);
}
