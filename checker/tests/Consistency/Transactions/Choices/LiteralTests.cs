using Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Choices;

internal sealed class LiteralTests
{
    [Test]
    public void A_literal_encodes_its_pair_and_order_and_negates_to_the_other_order([Values(0, 5)] int pair, [Values] bool isLikely)
    {
        var literal = Literal.Of(pair, isLikely);
        Assert.That((Literal.PairOf(literal), Literal.IsLikely(literal), Literal.Not(literal)), Is.EqualTo((pair, isLikely, Literal.Of(pair, !isLikely))));
    }
}
