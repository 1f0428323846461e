using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Search;

/// <summary>In all of these the key holds the text a.</summary>
internal sealed class ForesightTests
{
    [TestCase("get ab", false)]
    [TestCase("get b", true)]
    [TestCase("append b; get b", true)]
    [TestCase("put b; get bc", false)]
    [TestCase("put c; get b", true)]
    [TestCase("get b; put b", true)]
    [TestCase("get b @0-99; put b", false)]
    [TestCase("put b ?; get b", false)]
    [TestCase("put c ?; get b", true)]
    public void A_state_is_pruned_if_neither_it_nor_a_timely_put_can_produce_the_read(string calls, bool isHopeless) =>
        Assert.That(IsHopeless(calls), Is.EqualTo(isHopeless));

    [Test]
    public void An_indeterminate_put_that_is_already_used_does_not_prevent_pruning() => Assert.That(IsHopeless("put b ?; get b", optional => optional.Use(0)), Is.True);

    [TestCase(3, true)]
    [TestCase(4, false)]
    public void Lookahead_is_limited_to_four_reads(int before, bool isSeen) => Assert.That(IsHopeless($"{Sketch.Times(before, "get a")}; get b"), Is.EqualTo(isSeen));

    [TestCase("", true)]
    [TestCase("append c @0-9999", false)]
    public void Lookahead_is_limited_to_256_events(string oneMore, bool isSeen) => Assert.That(IsHopeless($"{oneMore}; {Sketch.Times(127, "append c")}; get b"), Is.EqualTo(isSeen));

    private static bool IsHopeless(string calls, Action<OptionalCalls>? prepare = null)
    {
        var (partition, model) = (Sketch.Of(calls), new KeyValueModel());
        var alphabet = new Alphabet(partition, call => model.IsObservation(call));
        var optional = new OptionalCalls(partition.Calls, alphabet);
        prepare?.Invoke(optional);
        return new SearchLookahead<string>(model, alphabet, call => model.IsObservation(call), new EventList(partition.Calls), optional).CanPrune(0, "a");
    }
}
