using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Search;

/// <summary>The rules that keep a search small, by the configurations that it visits: one for each call that it chooses to place.</summary>
internal sealed class OrderSearchTests
{
    [TestCase("read nil", 0)]
    [TestCase("read nil @0-15; write 1; read 9", 1)]
    public void A_matching_read_is_linearized_without_branching(string calls, int visited) => Assert.That(Visited(LinearizableModel.Register(), calls), Is.EqualTo(visited));

    [TestCase("write 1; write 1 ?; read 9", 1)]
    [TestCase("write 1 ?; write 2 ?; read 9", 2)]
    [TestCase("write 1 ?; write 2; read 9", 3)]
    public void An_indeterminate_call_is_tried_only_if_the_next_call_depends_on_it(string calls, int visited) =>
        Assert.That(Visited(LinearizableModel.Register(), calls), Is.EqualTo(visited));

    /// <summary>So it matters which came last: each of three is placed first, each pair in both orders, and after each of these the third.</summary>
    [Test]
    public void A_configuration_includes_the_dependency_required_of_the_next_call() =>
        Assert.That(Visited(LinearizableModel.Counter(), "add 1 ?; add 2 ?; add 4 ?; read 9"), Is.EqualTo(3 + 6 + 6));

    /// <summary>Each of eight calls is placed after each subset of the other seven.</summary>
    [Test]
    public void Orders_that_reach_the_same_configuration_are_explored_once() =>
        Assert.That(Visited(LinearizableModel.Counter(), $"{Sketch.Times(8, i => $"add {i} @0-9")}; read 99"), Is.EqualTo(8 << 7));

    [Test]
    public void A_state_that_comes_again_after_more_calls_is_another_configuration() =>
        Assert.That(Visited(LinearizableModel.Mutex(), Sketch.Times(20, "acquire; release")), Is.EqualTo(40));

    /// <summary>The three certain changes; the two optional ones after each of them; and the second certain one again, but not the third.</summary>
    [Test]
    public void A_path_through_indeterminate_calls_stops_where_it_joins_the_direct_path() =>
        Assert.That(Visited(LinearizableModel.Register(), "write 0; write 1 ?; cas [1 0] ?; cas [0 3]; write 4; read 9"), Is.EqualTo(3 + (3 * 2) + 1));

    [Test]
    public void Nothing_is_appended_to_a_text_that_the_next_read_does_not_begin_with() =>
        Assert.That(Visited(LinearizableModel.KeyValue(), "append a @0-9; append b @0-9; append c @0-9; append d @0-9; get dcba"), Is.EqualTo(4 + 3 + 2 + 1));

    [Test]
    public void A_short_search_finishes_without_checking_the_time_limit() =>
        Assert.That(LinearizableModel.Mutex().Decide(Sketch.Of("acquire; release"), Budgets.OfLooks(0)).Verdict, Is.EqualTo(Verdict.Valid));

    [Test]
    public void A_search_releases_all_its_memory()
    {
        var budget = Budgets.Of();
        LinearizableModel.Counter().Decide(Sketch.Of($"add 2 ?; {Sketch.Times(300, "add 1")}"), budget);

        Assert.That(Budgets.IsEven(budget), Is.True);
    }

    [TestCase("read 9; write 1 ?", "0 of 1", new long[] { 1 })]
    [TestCase("write 1 @0-15; write 2; read 9", "2 of 3", new long[] { 2, 5 })]
    [TestCase("write 1 @0-15; write 2; read 1; read 9", "3 of 4", new long[] { 3, 7 })]
    [TestCase("write 1; read 1; write 2 ?; read 2; read 9", "3 of 4", new long[] { 5, 9 })]
    public void The_first_of_the_longest_orders_names_its_last_change_and_the_call_that_does_not_fit(string calls, string placed, long[] named)
    {
        var finding = LinearizableModel.Register().BySearch().Decide(Sketch.Of(calls), Budgets.Of()).Finding!;

        Assert.That(finding.Message, Does.Contain($"After {placed} completed operations"));
        Assert.That(finding.Operations, Is.EqualTo(named));
    }

    [Test]
    public void The_longest_order_contains_no_backtracked_calls()
    {
        var partition = Sketch.Of("write 1 @0-15; write 2; read 1; read 9");
        using var search = new OrderSearch<OperationValue>(partition, new Alphabet(partition, call => call.IsRead), new RegisterModel(), Budgets.Of());

        Assert.That(search.Longest.Stuck, Is.EqualTo(-1));
        Assert.That(search.Run(Budgets.Of()), Is.EqualTo(SearchEnd.Exhausted));
        Assert.That(search.Longest.Calls.ToArray(), Is.EqualTo(new[] { 1, 0, 2 }));
    }

    private static long Visited(LinearizableModel model, string calls) => model.BySearch().Decide(Sketch.Of(calls), Budgets.Of()).Configurations;
}
