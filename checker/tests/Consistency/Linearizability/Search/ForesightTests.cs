using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Search;

/// <summary>In all of these the key holds the text a.</summary>
public sealed class ForesightTests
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
    public void A_state_is_hopeless_if_neither_it_nor_a_put_in_time_leads_to_what_was_seen(string calls, bool isHopeless) =>
        Assert.That(IsHopeless(calls), Is.EqualTo(isHopeless));

    [Test]
    public void An_optional_put_that_was_used_is_no_help() => Assert.That(IsHopeless("put b ?; get b", optional => optional.Use(0)), Is.True);

    [TestCase(3, true)]
    [TestCase(4, false)]
    public void It_looks_at_four_reads(int before, bool isSeen) => Assert.That(IsHopeless($"{Sketch.Times(before, "get a")}; get b"), Is.EqualTo(isSeen));

    [TestCase("", true)]
    [TestCase("append c @0-9999", false)]
    public void It_looks_at_256_events(string oneMore, bool isSeen) => Assert.That(IsHopeless($"{oneMore}; {Sketch.Times(127, "append c")}; get b"), Is.EqualTo(isSeen));

    private static bool IsHopeless(string calls, Action<OptionalCalls>? prepare = null)
    {
        var (partition, model) = (Sketch.Of(calls), new KeyValueModel());
        var alphabet = new Alphabet(partition, call => model.IsObservation(call));
        var optional = new OptionalCalls(partition.Calls, alphabet);
        prepare?.Invoke(optional);
        return new Foresight<string>(model, alphabet, call => model.IsObservation(call), new EventList(partition.Calls), optional).IsHopeless(0, "a");
    }
}
