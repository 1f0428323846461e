using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

public sealed class WideTextTests
{
    [Test]
    public void The_bytes_between_the_zeros_are_taken_in_either_order([Values(1, 16, 17)] int length, [Values(0, 1)] int offset) => Assert.That(
        Views.Of(WideText.Decode, new string('\0', offset) + Views.Repeat("a\0", length)[..^1]), Is.EqualTo(new[] { ("UTF-16", offset, new string('a', length)) }));

    [Test]
    public void Where_the_order_changes_both_readings_are_given() =>
        Assert.That(Views.Of(WideText.Decode, "a\0\0b", "UTF-16"), Is.EqualTo(new[] { (0, "a\0"), (1, "\0b") }));
}
