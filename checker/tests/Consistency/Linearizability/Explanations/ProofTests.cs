using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Explanations;

internal sealed class ProofTests
{
    [TestCase(3, "of #1 (add 1")]
    [TestCase(4, "of 1 more, #3 (add 1")]
    public void A_finding_names_four_calls_and_counts_the_others(int adds, string beginning) =>
        Assert.That(ProofFinding.Of(OneTooFew(adds)).Message, Does.StartWith($"key x: not linearizable: no order explains the results {beginning}"));

    [TestCase("add 1; remove 1; read [1]", ExpectedResult = " The element 1 was removed, and then read again.")]
    [TestCase("remove 1; add 1; read []", ExpectedResult = " The element 1 was added, and then missing from a read.")]
    [TestCase("add 1 @0-50; remove 1 @1-51; read [1] @2-3; read [] @4-5; read [1] @6-7", ExpectedResult = "")]
    public string A_finding_of_a_set_names_the_element_that_shows_it(string calls) => ProofFinding
        .Of(new LinearizabilityExplainer(LinearizableModel.Set().BySearch(), Budgets.Of()).Prove(Sketch.Of(calls)))
        .Message.Split(").", 2)[1];

    [Test]
    public void A_picture_without_a_valid_order_does_not_mention_one() =>
        Assert.That(ProofPicture.Draw(OneTooFew(2) with { Order = null }), Does.Contain("not to scale").And.Not.Contain("valid order"));

    [Test]
    public void Looking_up_a_call_outside_the_core_throws() => Assert.That(
        () => ProofCalls.InCore(OneTooFew(1) with { Before = OneTooFew(3).Before }, 2),
        Throws.InvalidOperationException.With.Message.Contains("part of the core"));

    private static Proof OneTooFew(int adds) =>
        new LinearizabilityExplainer(LinearizableModel.Counter().BySearch(), Budgets.Of()).Prove(Sketch.Of($"{Sketch.Times(adds, "add 1")}; read {adds - 1}"));
}
