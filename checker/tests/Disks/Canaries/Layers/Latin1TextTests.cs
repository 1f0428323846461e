using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

internal sealed class Latin1TextTests
{
    [TestCase("a\u00C2\u0080\u00C3\u00BFz", "a\u0080\u00FFz")]
    [TestCase("\u00C3\u00A9", "\u00E9")]
    [TestCase("\u00C3a\u00A9\u00C3", "\u00C3a\u00A9\u00C3")]
    [TestCase("\u00C3\u00C3\u00A9", "\u00C3\u00E9")]
    public void Complete_UTF8_characters_decode_to_Latin1_and_partial_ones_are_kept(string text, string plain) =>
        Assert.That(Views.Of(Latin1Text.Decode, text), Is.EqualTo(new[] { ("UTF-8", 0, plain) }));
}
