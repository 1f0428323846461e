using System.Text;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Histories;

public sealed class KeyTextTests
{
    [TestCase("1", "1")]
    [TestCase("-1", "-1")]
    [TestCase("1.5", "1.5")]
    [TestCase(":x", ":x")]
    [TestCase("true", "true")]
    [TestCase("\"x\"", "x")]
    [TestCase("\"key\"", "key")]
    public void A_key_is_found_again_by_its_name(string written, string name)
    {
        var key = OperationValue.Parse(written);
        Assert.That((KeyText.Of(key), KeyText.Parse(name)), Is.EqualTo((name, key)));
    }

    [Test]
    public void A_text_that_looks_like_something_else_stands_in_quotes([Values("", "1", "1.5", ":x", "\"", "[1]", "nil", "true", "false")] string text) =>
        Assert.That((KeyText.OfText(text), KeyText.Parse($"\"{text}\"")), Is.EqualTo(($"\"{text}\"", OperationValue.Of(text))));

    [Test]
    public void A_single_quote_encloses_nothing() => Assert.That(KeyText.Parse("\"").ToString(), Is.EqualTo("\""));

    [Test]
    public void Most_letters_begin_nothing_but_a_text([Values("A", "Z", "_", "a", "z")] string text) =>
        Assert.That(KeyText.IsSurelyPlain(Encoding.UTF8.GetBytes(text)), Is.True);

    [Test]
    public void Other_beginnings_take_a_closer_look([Values("", "@", "[", "`", "{", "1", "true", "false", "nil")] string text) =>
        Assert.That(KeyText.IsSurelyPlain(Encoding.UTF8.GetBytes(text)), Is.False);
}
