using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

internal sealed class SignTextTests
{
    [TestCase("=41", "A")]
    [TestCase("a=00=FFz", "a\0\u00FFz")]
    [TestCase("a=\nb=\r\nc", "abc")]
    [TestCase("x==41=4", "x=A=4")]
    public void Quoted_printable_is_undone(string text, string plain) => Assert.That(Views.Of(SignText.Decode, text), Is.EqualTo(new[] { ("quoted-printable", 0, plain) }));

    [TestCase("&#9;", "\t")]
    [TestCase("a&#0;&#255;z", "a\0\u00FFz")]
    [TestCase("&#x4a;&#X4B;", "JK")]
    [TestCase("&#00065;", "A")]
    [TestCase("&165;&#65;&", "&165;A&")]
    public void Numeric_character_references_are_decoded(string text, string plain) =>
        Assert.That(Views.Of(SignText.Decode, text), Is.EqualTo(new[] { ("numbered characters", 0, plain) }));

    [Test]
    public void Invalid_escapes_and_character_references_are_not_decoded([Values("a", "a=", "=4", "=4g", "=g4", "&#;", "&#65", "&#256;", "&#6a;", "&#x4g;", "&#000065;")] string text) =>
        Assert.That(Views.Of(SignText.Decode, text), Is.Empty);
}
