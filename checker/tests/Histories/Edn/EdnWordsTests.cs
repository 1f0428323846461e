using Elastickv.Jepsen.Checker.Histories.Edn;

namespace Elastickv.Jepsen.Checker.Tests.Histories.Edn;

public sealed class EdnWordsTests
{
    [Test]
    public void A_word_that_returns_is_the_same_copy()
    {
        var words = new EdnWords();
        var (first, other) = (words.Get(":a"u8), words.Get(":b"u8));

        Assert.That((first.Text, other.Text), Is.EqualTo((":a", ":b")));
        Assert.That(new[] { words.Get(":a"u8), words.Get(":a"u8) }, Has.All.SameAs(first));
    }
}
