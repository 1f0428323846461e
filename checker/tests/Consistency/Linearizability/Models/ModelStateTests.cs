using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Models;

internal sealed class ModelStateTests
{
    /// <summary>Nil and 0 have the same hash.</summary>
    [Test]
    public void States_with_the_same_hash_differ_if_one_of_their_parts_does()
    {
        var (bag, map) = (ElementBag.Empty.With(1), RegisterMap.Empty.With(1, 1));

        Assert.That(OperationValue.Of(0).GetHashCode(), Is.EqualTo(OperationValue.Nil.GetHashCode()));
        Assert.That((bag.With(0).Equals(bag.With(OperationValue.Nil)), map.With(2, 0).Equals(map.With(2, OperationValue.Nil))), Is.EqualTo((false, false)));
    }

    [Test]
    public void A_text_takes_two_bytes_a_character() => Assert.That(new KeyValueModel().BytesOf("abcde") - new KeyValueModel().BytesOf(""), Is.EqualTo(10));

    /// <summary>The levels are those of a perfect tree with the empty leaves below it.</summary>
    [TestCase(0, 1)]
    [TestCase(1, 2)]
    [TestCase(7, 4)]
    [TestCase(1023, 11)]
    public void A_tree_takes_two_nodes_and_one_and_a_half_for_each_level(int elements, int levels) =>
        Assert.That(SharedTree.PathBytes(elements), Is.EqualTo((long)(88 * (2 + (1.5 * levels)))));
}
