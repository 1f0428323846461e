using System.Text;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Histories;

internal sealed class KeyTextTests
{
    [TestCase("1", "1")]
    [TestCase("-1", "-1")]
    [TestCase("1.5", "1.5")]
    [TestCase(":x", ":x")]
    [TestCase("true", "true")]
    [TestCase("\"x\"", "x")]
    [TestCase("\"key\"", "key")]
    public void Keys_round_trip_through_their_names(string written, string name)
    {
        var key = OperationValue.Parse(written);
        Assert.That((KeyText.Of(key), KeyText.Parse(name)), Is.EqualTo((name, key)));
    }

    [Test]
    public void A_string_key_that_resembles_another_type_is_quoted([Values("", "1", "1.5", ":x", "\"", "[1]", "nil", "true", "false")] string text) =>
        Assert.That((KeyText.OfText(text), KeyText.Parse($"\"{text}\"")), Is.EqualTo(($"\"{text}\"", OperationValue.Of(text))));

    [Test]
    public void A_lone_quote_character_is_parsed_literally() => Assert.That(KeyText.Parse("\"").ToString(), Is.EqualTo("\""));

    [Test]
    public void A_key_starting_with_most_letters_is_surely_a_plain_string([Values("A", "Z", "_", "a", "z")] string text) =>
        Assert.That(KeyText.IsSurelyPlain(Encoding.UTF8.GetBytes(text)), Is.True);

    [Test]
    public void A_key_that_may_be_another_type_is_not_surely_plain([Values("", "@", "[", "`", "{", "1", "true", "false", "nil")] string text) =>
        Assert.That(KeyText.IsSurelyPlain(Encoding.UTF8.GetBytes(text)), Is.False);
}
