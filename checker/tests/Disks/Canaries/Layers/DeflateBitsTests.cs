using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

internal sealed class DeflateBitsTests
{
    [Test]
    public void Bits_are_read_lowest_first_and_are_zero_past_the_end()
    {
        const long Number = 0xF1_23_C5_67_89_AB;
        for (var position = 0; position < 64; position++)
        {
            var bits = new DeflateBits([0xAB, 0x89, 0x67, 0xC5, 0x23, 0xF1]);
            bits.Skip(position);

            Assert.That(bits.Take(16), Is.EqualTo((Number >> position) & 0xFFFF));
            Assert.That(bits.Overrun, Is.EqualTo(position + 16 > 48));
        }
    }
}
