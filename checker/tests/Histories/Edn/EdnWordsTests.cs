using Elastickv.Jepsen.Checker.Histories.Edn;

namespace Elastickv.Jepsen.Checker.Tests.Histories.Edn;

internal sealed class EdnWordsTests
{
    [Test]
    public void Repeated_words_share_one_instance()
    {
        var words = new EdnWords();
        var (first, other) = (words.Get(":a"u8), words.Get(":b"u8));

        Assert.That((first.Text, other.Text), Is.EqualTo((":a", ":b")));
        Assert.That(new[] { words.Get(":a"u8), words.Get(":a"u8) }, Has.All.SameAs(first));
    }
}
