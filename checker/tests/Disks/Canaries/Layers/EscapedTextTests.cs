using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

internal sealed class EscapedTextTests
{
    [TestCase(@"\a\b\t\n\v\f\r", "\a\b\t\n\v\f\r")]
    [TestCase(@"a\""b\\n\/\'z", "a\"b\\n/'z")]
    [TestCase(@"\x00\xfF", "\0\u00FF")]
    [TestCase(@"\000\1011\377", "\0A1\u00FF")]
    [TestCase(@"\u0000\u00e9", "\0\u00C3\u00A9")]
    [TestCase(@"\U0010FFFF", "\u00F4\u008F\u00BF\u00BF")]
    [TestCase(@"a\ud83db", "ab")]
    [TestCase(@"\q\n\", "\\q\n\\")]
    [TestCase(@"seventeen letters\n", "seventeen letters\n")]
    public void Escapes_become_the_bytes_that_they_name(string text, string plain) =>
        Assert.That(Views.Of(EscapedText.Decode, text), Is.EqualTo(new[] { ("backslash escapes", 0, plain) }));

    [Test]
    public void Text_without_a_valid_escape_is_not_decoded([Values("plain", @"\", @"\q", @"\x4", @"\x4g", @"\400", @"\108", @"\10", @"\u004", @"\u00g1", @"\U00110000")] string text) =>
        Assert.That(Views.Of(EscapedText.Decode, text), Is.Empty);
}
