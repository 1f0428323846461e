using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Histories;

internal sealed class WordTests
{
    [TestCase(":a", "a")]
    [TestCase(":space/name", "name")]
    [TestCase(":", null)]
    [TestCase("symbol", null)]
    public void Only_a_keyword_has_a_name(string text, string? name) => Assert.That(new Word(text).Name, Is.EqualTo(name));

    [Test]
    public void Booleans_and_numbers_are_JSON_literals([Values("true", "false", "1.5", "-0.5", "1E+30", "99999999999999999999")] string text) =>
        Assert.That(new Word(text).IsJson, Is.True);

    [Test]
    public void Other_words_are_not_JSON_literals([Values(":a", "a1", "1.5M", "-")] string text) => Assert.That(new Word(text).IsJson, Is.False);

    [Test]
    public void Text_that_only_starts_and_ends_with_digits_is_not_a_number([Values("1/3", "09", "10.0.0.1", "2026-01-01", "1a2")] string text) =>
        Assert.That((new Word(text).IsJson, OperationValue.Parse(text)), Is.EqualTo((false, OperationValue.Of(text))));
}
