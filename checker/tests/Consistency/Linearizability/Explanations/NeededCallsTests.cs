using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Explanations;

internal sealed class NeededCallsTests
{
    [Test]
    public void A_hint_is_enough_only_when_a_fast_check_provides_a_proof()
    {
        var (model, core) = (LinearizableModel.Register(), Sketch.Of("write 1; write 2; read 1"));

        Assert.That((Of(model).IsHintEnough(core, end: 5), Of(model.BySearch()).IsHintEnough(core, end: 5)), Is.EqualTo((true, false)));
    }

    [Test]
    public void The_violating_call_is_ordered_by_its_invocation() =>
        Assert.That(Of(LinearizableModel.Mutex()).Find(Sketch.Of("acquire @0-99; acquire"), end: 3).Needed, Is.EqualTo(new[] { 0, 1 }));

    [Test]
    public void A_completed_write_needs_no_confirming_read_in_the_proof()
    {
        var (needed, origins) = Of(LinearizableModel.Register().BySearch()).Find(Sketch.Of("write 1; read 1; write 2; read 2; read 1"), end: 9);

        Assert.That(needed, Is.EqualTo(new[] { 0, 2, 4 }));
        Assert.That(origins, Is.Empty);
    }

    /// <summary>All completed calls are needed, and the very first call brought what they saw.</summary>
    [TestCase(40, 2, new[] { 0 })]
    [TestCase(41, 2, new int[0])]
    [TestCase(2, 40, new[] { 0 })]
    [TestCase(2, 41, new int[0])]
    public void The_origin_search_is_limited_to_forty_candidates_and_forty_calls(int unknown, int completed, int[] origins)
    {
        var core = Sketch.Of($"{Sketch.Times(unknown, "release ?")}; {Sketch.Times(completed, "acquire")}");
        var calls = new NeededCalls(LinearizableModel.Mutex(), Decide, () => false, Budgets.Of());

        Assert.That(calls.Find(core, core.Calls[^1].End).Origins, Is.EqualTo(origins));

        Verdict Decide(Partition part) => part.Calls[0].Id == 0 && part.Calls.ToArray().Count(call => call.IsOk) < completed ? Verdict.Valid : Verdict.Invalid;
    }

    private static NeededCalls Of(LinearizableModel model) => new(model, part => model.Decide(part, Budgets.Of()).Verdict, () => false, Budgets.Of());
}
