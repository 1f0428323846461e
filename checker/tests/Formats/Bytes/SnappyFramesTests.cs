using Elastickv.Jepsen.Checker.Formats.Bytes;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedSnapshot;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Bytes;

internal sealed class SnappyFramesTests
{
    private const string Plain = "01 060000 00000000 6162";

    [TestCase("ff 060000 734e61507059" + Plain + "00 080000 00000000 02046364", ExpectedResult = "abcd")]
    [TestCase(Plain + "80 010000 00" + Plain, ExpectedResult = "abab")]
    [TestCase(Plain + "02 050000 00000000 63" + Plain, ExpectedResult = "ab")]
    [TestCase(Plain + "7f 050000 00000000 63", ExpectedResult = "ab")]
    [TestCase(Plain + "01 06", ExpectedResult = "ab")]
    [TestCase(Plain + "01 030000 000000" + Plain, ExpectedResult = "ab")]
    [TestCase(Plain + "00 080000 00000000", ExpectedResult = "ab")]
    [TestCase(Plain + "01 080000 00000000 63", ExpectedResult = "abc")]
    public string Snappy_chunks_are_read_until_the_framing_ends(string frames) => TextOf(Drain(new SnappyFrames(new MemoryStream(Hex(frames)))));

    [Test]
    public void A_length_has_three_bytes([Values(300, 65_536)] int length)
    {
        byte[] frames = [1, .. Little((ulong)length + 4)[..7], .. Filled(length), .. Hex(Plain)];

        Assert.That(TextOf(Drain(new SnappyFrames(new MemoryStream(frames)), 256)), Is.EqualTo(new string('x', length) + "ab"));
    }

    [Test]
    public void A_chunk_that_does_not_unpack_is_refused()
    {
        Assert.That(
            () => Drain(new SnappyFrames(new MemoryStream(Hex("00 060000 00000000 0204")))),
            Throws.TypeOf<InvalidDataException>().With.Message.EqualTo("a chunk is damaged"));
    }
}
