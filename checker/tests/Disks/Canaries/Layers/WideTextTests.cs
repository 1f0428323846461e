using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

internal sealed class WideTextTests
{
    [Test]
    public void UTF16_is_decoded_in_either_byte_order([Values(1, 16, 17)] int length, [Values(0, 1)] int offset) => Assert.That(
        Views.Of(WideText.Decode, new string('\0', offset) + Views.Repeat("a\0", length)[..^1]), Is.EqualTo(new[] { ("UTF-16", offset, new string('a', length)) }));

    [Test]
    public void Text_with_mixed_byte_order_is_decoded_both_ways() =>
        Assert.That(Views.Of(WideText.Decode, "a\0\0b", "UTF-16"), Is.EqualTo(new[] { (0, "a\0"), (1, "\0b") }));
}
