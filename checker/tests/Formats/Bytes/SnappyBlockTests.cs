using Elastickv.Jepsen.Checker.Formats.Bytes;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedWal;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Bytes;

internal sealed class SnappyBlockTests
{
    [TestCase("00", "")]
    [TestCase("02 04 6162", "ab")]
    [TestCase("02 f0 01 6162", "ab")]
    [TestCase("02 f4 0100 6162", "ab")]
    [TestCase("02 fc 01000000 6162", "ab")]
    [TestCase("08 04 6162 05 02 00 63", "abababac")]
    [TestCase("05 04 6162 06 0200 00 63", "ababc")]
    [TestCase("0d 04 6162 27 01000000 00 63", "abbbbbbbbbbbc")]
    [TestCase("05 08 616263 06 0300", "abcab")]
    public void Literals_and_copies_of_every_form_are_decoded(string block, string plain) => AssertDecodes(Hex(block), Utf8(plain));

    [Test]
    public void Lengths_and_offsets_may_need_more_than_a_byte()
    {
        var noise = Noise(300);
        AssertDecodes([.. Varint(308), .. Hex("f4 2b01"), .. noise, .. Hex("21 2c  0e 0001")], [.. noise, .. noise[..4], .. noise[48..52]]);
        Assert.That(SnappyBlock.LooksValid([.. Varint(304), .. Hex("f4 2b01"), .. noise, .. Hex("21 2d")]), Is.False);
        Assert.That(SnappyBlock.LooksValid([.. Varint(304), .. Hex("f4 2b01"), .. noise, .. Hex("0e 2d01")]), Is.False);
    }

    [TestCase("80")]
    [TestCase("01 04 6162")]
    [TestCase("01 f0 01 6162")]
    [TestCase("02 08 04 6162")]
    [TestCase("03 00 61 01 00 04 6263")]
    [TestCase("06 04 6162 01 00")]
    [TestCase("06 04 6162 01 03")]
    [TestCase("06 04 6162 0e 0300")]
    [TestCase("06 04 6162 0f 01000001")]
    [TestCase("08 04 6162 05 02 04 6364")]
    [TestCase("08 04 6162 05 02 02 0800")]
    [TestCase("05 04 6162 06 0200 04 6364")]
    [TestCase("05 04 6162 06 0200 02 0500")]
    public void An_element_that_reaches_outside_of_the_text_is_refused(string block)
    {
        Assert.That((SnappyBlock.LooksValid(Hex(block)), SnappyBlock.TryDecode(Hex(block), new byte[64], out _, out _)), Is.EqualTo((false, false)));
    }

    [Test]
    public void Nothing_is_written_beyond_the_room_or_the_claimed_length()
    {
        Assert.That(SnappyBlock.TryDecode(Hex("02 04 6162"), new byte[1], out _, out _), Is.False);
        Assert.That((SnappyBlock.TryDecode(Hex("05 04 6162 01 02"), new byte[64], out var written, out _), written), Is.EqualTo((false, 2)));
    }

    [TestCase("ffffffff0f", ExpectedResult = 4294967295L)]
    [TestCase("8080808010", ExpectedResult = -1L)]
    [TestCase("80", ExpectedResult = -1L)]
    public long The_plain_length_has_32_bits(string block) => SnappyBlock.PlainLength(Hex(block));

    [Test]
    public void The_length_of_a_literal_that_is_cut_is_not_taken_for_an_element()
    {
        Assert.That(SnappyBlock.TryDecode(Hex("01 fc 0061"), new byte[1], out _, out _), Is.False);
    }

    private static void AssertDecodes(byte[] block, byte[] plain)
    {
        var target = new byte[plain.Length];
        Assert.That((SnappyBlock.TryDecode([.. block, 1, 0], target, out var written, out var consumed), written, consumed), Is.EqualTo((true, plain.Length, block.Length)));
        Assert.That(target, Is.EqualTo(plain));
        Assert.That(SnappyBlock.LooksValid([.. block, 1, 0]), Is.True);
        Assert.That(Beginnings(block).Skip(2).Where(cut => !SnappyBlock.LooksValid(cut) || SnappyBlock.TryDecode(cut, target, out _, out _)), Is.Empty);
    }
}
