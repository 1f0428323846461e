using Elastickv.Jepsen.Checker.Consistency.Linearizability.Texts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Texts;

internal sealed class PiecesTests
{
    [TestCase("put ab; append c; append a")]
    [TestCase("put a; append a")]
    [TestCase("put nil")]
    public void Gather_returns_null_if_a_string_could_be_split_in_two_ways(string calls) => Assert.That(Pieces.Gather(Sketch.Of(calls)), Is.Null);

    [TestCase("", new int[0])]
    [TestCase("abc", new[] { 0, 2 })]
    [TestCase("cbadabc", new[] { 2, 3, 0, 2 })]
    [TestCase("a", null)]
    [TestCase("abba", null)]
    [TestCase("cxab", null)]
    public void A_string_is_split_into_the_calls_that_wrote_it(string text, int[]? expected)
    {
        List<int> writers = [7];
        var isWritten = Pieces.Gather(Sketch.Of("put ab; get ab; append c; append bad"))!.TrySplit(text, writers);

        Assert.That(isWritten ? writers : null, Is.EqualTo(expected));
    }
}
