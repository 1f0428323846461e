using System.Text;
using Elastickv.Jepsen.Checker.Histories.Edn;

namespace Elastickv.Jepsen.Checker.Tests.Histories.Edn;

internal sealed class EdnStringsTests
{
    [TestCase("plain", "plain")]
    [TestCase("""\n\t\r\b\f\"\\\/""", "\n\t\r\b\f\"\\/")]
    [TestCase(@"ä\u00e4b\u0041", "ääbA")]
    public void String_escapes_are_decoded(string text, string expected) => Assert.That(EdnStrings.Unescape(Encoding.UTF8.GetBytes(text)), Is.EqualTo(expected));

    [TestCase(@"\u004", "a string has a broken escape")]
    [TestCase(@"\u00g1", "a string has a broken escape")]
    [TestCase(@"\x41", "a string has an unknown escape")]
    public void Other_escapes_are_refused(string text, string message) =>
        Assert.That(() => EdnStrings.Unescape(Encoding.UTF8.GetBytes(text)), Throws.TypeOf<FormatException>().With.Message.EqualTo(message));
}
