using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Explanations;

internal sealed class CoreFinderTests
{
    [TestCase("write 7; read 7; write 1; write 2; read 1", new[] { 2, 3, 4 })]
    [TestCase("write 7; write 8; cas [8 1]; write 2; read 1", new[] { 1, 2, 3, 4 })]
    public void Values_are_left_out_unless_they_prove_it_or_were_replaced_by_one_that_does(string calls, int[] kept) =>
        Assert.That(Finder().WithoutValues(Sketch.Of(calls)).Calls.ToArray().Select(call => call.Id), Is.EqualTo(kept));

    [Test]
    public void Reads_are_left_out_unless_they_prove_it() => Assert.That(
        Finder().WithoutReads(Sketch.Of("write 1; read 1; write 2 ?; read 2; read 1"), end: 9).Calls.ToArray().Select(call => call.Id),
        Is.EqualTo(new[] { 0, 2, 3, 4 }));

    private static CoreFinder Finder() => new(part => LinearizableModel.Register().Decide(part, Budgets.Of()).Verdict == Verdict.Invalid, call => call.IsRead, () => false);
}
