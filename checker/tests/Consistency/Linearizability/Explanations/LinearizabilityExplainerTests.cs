using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Explanations;

internal sealed class LinearizabilityExplainerTests
{
    /// <summary>Without any answer only the last completion is known to be too late; halving would stop at others.</summary>
    [TestCase("write 1; write 2; read 1", 2)]
    [TestCase("write 1; read 2; write 2 ?", 1)]
    public void The_first_prefix_tried_is_the_one_that_the_fast_check_suggests(string calls, int before)
    {
        var partition = Sketch.Of($"{calls}; {Writes(10)}");
        var proofs = Enumerable.Range(0, 12).Select(looks => Prove(partition, Budgets.OfLooks(looks)));

        Assert.That(proofs.Select(proof => proof.CompletedBefore).Distinct(), Is.EqualTo(new[] { before + 10, before }));
    }

    [Test]
    public void On_timeout_a_proof_short_enough_to_display_is_kept_whole() =>
        Assert.That(Prove(Sketch.Of($"{Writes(ShownCalls.MaxCalls - 1)}; read 10"), Budgets.OfLooks(0)).Core.Count, Is.EqualTo(ShownCalls.MaxCalls));

    [Test]
    public void On_timeout_a_long_proof_is_reduced_to_the_calls_named_by_the_fast_check()
    {
        var proof = Prove(Sketch.Of($"{Writes(12)}; write 1; write 2; read 1"), Budgets.OfLooks(0));

        Assert.That(proof.Needed, Is.EquivalentTo(new[] { 12, 13, 14 }));
        Assert.That(proof.Reasons.Single().Text, Does.StartWith("Not linearizable: two values each precede the other. #27 (write 2 by process 13 at n13) completed before #29 (read 1"));
    }

    /// <summary>Two more searches are for the text: for an order without the culprit, and whether every order can be tried.</summary>
    [Test]
    public void The_explainer_stops_after_two_undecided_searches()
    {
        var model = new WatchedModel();
        var proof = new LinearizabilityExplainer(LinearizableModel.Of(model), Budgets.Of(bytes: 0)).Prove(Sketch.Of($"{Sketch.Times(2 * WatchedModel.Many, "step")}; wrong"));

        Assert.That((proof.IsFirst, model.Searches), Is.EqualTo((false, 2 + 2)));
    }

    [Test]
    public void The_culprit_stays_although_the_history_turns_out_to_be_wrong_before_it()
    {
        var partition = Sketch.Of($"{Sketch.Times(2 * WatchedModel.Many, "write 1")}; read 9; write 2");
        var proof = new LinearizabilityExplainer(LinearizableModel.Register().BySearch(), Budgets.Of(bytes: 0)).Prove(partition);

        Assert.That((proof.IsFirst, proof.Names.Action(0), proof.Names.Action(proof.Culprit)), Is.EqualTo((false, "read 9", "write 2")));
    }

    [Test]
    public void Reads_and_writes_of_several_registers_are_not_explained_as_those_of_one()
    {
        var proof = new LinearizabilityExplainer(LinearizableModel.MultiRegister(), Budgets.Of()).Prove(Sketch.Of("write [[1 5] [2 5]]; read [[1 5]]; read [[2 nil]]"));

        Assert.That(proof.Needed, Is.EquivalentTo(new[] { 0, 2 }));
        Assert.That(proof.Reasons.Single().Text, Does.StartWith("All orders of these 2 operations were tried"));
    }

    private static string Writes(int count) => Sketch.Times(count, i => $"write {10 + i}");

    private static Proof Prove(Partition partition, SearchBudget budget) => new LinearizabilityExplainer(LinearizableModel.Register(), budget).Prove(partition);
}
