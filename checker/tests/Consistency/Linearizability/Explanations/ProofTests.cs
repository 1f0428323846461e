using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Explanations;

internal sealed class ProofTests
{
    [TestCase(3, "of #1 (add 1")]
    [TestCase(4, "of 1 more, #3 (add 1")]
    public void A_finding_names_four_calls_and_counts_the_others(int adds, string beginning) =>
        Assert.That(ProofFinding.Of(OneTooFew(adds)).Message, Does.StartWith($"key x: not linearizable: no order explains the results {beginning}"));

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
