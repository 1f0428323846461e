using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Needles;

internal sealed class UnusedBitsTests
{
    [Test]
    public void The_mask_repeats_the_unused_bits_in_each_byte() => Assert.That(UnusedBits.Of(["\u0001\u0003"u8.ToArray(), "A"u8.ToArray()]), Is.EqualTo(0xBCBCBCBCBCBCBCBC));
}
