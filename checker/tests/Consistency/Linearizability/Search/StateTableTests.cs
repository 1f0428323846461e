using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Search;

internal sealed class StateTableTests
{
    [Test]
    public void States_that_cannot_produce_any_read_are_merged() => Assert.That(AfterEachPut("get cd"), Is.EqualTo(new[] { 1, 1, 2 }));

    [TestCase(4096, new[] { 1, 1, 1 })]
    [TestCase(4097, new[] { 1, 2, 3 })]
    public void States_are_not_merged_when_there_are_too_many_distinct_reads(int reads, int[] states) => Assert.That(AfterEachPut(Sketch.Times(reads, i => $"get {i}")), Is.EqualTo(states));

    [TestCase(1, 1, true)]
    [TestCase(1_000, 1, false)]
    [TestCase(1, 50, false)]
    public void Large_states_and_many_transitions_count_against_the_memory_budget(int letters, int reads, bool hasRoom)
    {
        var budget = Budgets.Of(bytes: 1_000);
        using (var table = Table($"put {new string('a', letters)}; {Sketch.Times(reads, i => $"get {i}")}", budget))
        {
            for (var kind = 0; kind <= reads; kind++)
                table.Step(table.Initial(), kind);
            Assert.That(table.HasRoom, Is.EqualTo(hasRoom));
        }

        Assert.That(Budgets.IsEven(budget), Is.True);
    }

    private static int[] AfterEachPut(string reads)
    {
        using var table = Table($"put a; put b; put c; {reads}", Budgets.Of());
        return [.. Enumerable.Range(0, 3).Select(kind => table.Step(table.Initial(), kind))];
    }

    private static StateTable<string> Table(string calls, SearchBudget budget) =>
        new(new KeyValueModel(), new Alphabet(Sketch.Of(calls), call => KeyValueModel.IsGet(call)), budget);
}
