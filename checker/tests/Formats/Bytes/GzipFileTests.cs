using Elastickv.Jepsen.Checker.Formats.Bytes;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedSnapshot;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Bytes;

internal sealed class GzipFileTests
{
    private const string Broken = "its gzip stream is truncated or damaged: copy it again, or recover what is there with zcat and check that";

    [TestCase(2, "aaaa")]
    [TestCase(4, "0300 000100")]
    [TestCase(8, "6e616d65 00")]
    [TestCase(16, "6e6f7465 00")]
    [TestCase(30, "0100 ff 6e00 6300 aaaa")]
    public void Optional_parts_of_the_header_are_passed_over(byte flags, string parts)
    {
        Assert.That(Unpacked(Member(Utf8("text"), flags, Hex(parts))), Is.EqualTo("text"));
    }

    [Test]
    public void An_extra_field_has_a_length_of_two_bytes()
    {
        Assert.That(Unpacked(Member(Utf8("text"), 4, [2, 1, .. Filled(258)])), Is.EqualTo("text"));
    }

    [Test]
    public void Members_follow_each_other_and_zeros_may_follow_them([Values(0, 1, 70_000)] int zeros)
    {
        Assert.That(Unpacked([.. Member(Utf8("ab")), .. Member(Utf8("ab")), .. Member(Utf8("c")), .. new byte[zeros]]), Is.EqualTo("ababc"));
    }

    [Test]
    public void A_gzip_member_may_end_anywhere_near_a_buffer_boundary([Values(65_505, 65_513, 65_514, 65_520, 65_521, 65_522)] int length)
    {
        Assert.That(Unpacked([.. Member(Filled(length)), .. Member(Utf8("end"))]), Is.EqualTo(new string('x', length) + "end"));
    }

    [Test]
    public void A_file_that_is_cut_is_refused()
    {
        foreach (var cut in Beginnings(Member(Utf8("a"))))
            Assert.That(() => Unpacked(cut), Throws.TypeOf<InvalidDataException>().With.Message.EqualTo(cut.Length < 10 ? "its gzip stream is truncated in a header" : Broken));
    }

    [Test]
    public void A_changed_byte_is_refused([Values(0, 1, 2, 15, 16, 20)] int at)
    {
        Assert.That(
            () => Unpacked(Changed(Member(Utf8("a")), at, 7)),
            Throws.TypeOf<InvalidDataException>().With.Message.EqualTo(at < 10 ? "its gzip stream has a broken header" : Broken));
    }

    [Test]
    public void Trailing_uncompressed_data_is_rejected([Values("41", "0041")] string rest)
    {
        Assert.That(
            () => Unpacked([.. Member(Utf8("a")), .. Hex(rest)]),
            Throws.TypeOf<InvalidDataException>().With.Message.Contains("uncompressed data follows"));
    }

    [Test]
    public void A_gzip_trailer_may_start_at_a_buffer_boundary([Values(8186, 8187, 8188)] int length)
    {
        Assert.That(Unpacked(Member(Filled(length))), Has.Length.EqualTo(length));
    }

    [Test]
    public void An_empty_gzip_member_may_precede_another()
    {
        Assert.That(Unpacked([.. Hex("1f8b0800000000000003 0300 00000000 00000000"), .. Member(Utf8("a"))]), Is.EqualTo("a"));
    }

    private static string Unpacked(byte[] file) => TextOf(Drain(new GzipFile(new MemoryStream(file))));

    /// <summary>One stored block: 23 bytes more than its content.</summary>
    private static byte[] Member(byte[] plain, byte flags = 0, params byte[] parts) =>
    [
        0x1f, 0x8b, 8, flags, 0, 0, 0, 0, 0, 3, .. parts, 1, .. Little((ulong)plain.Length)[..2], .. Little(~(ulong)plain.Length)[..2], .. plain,
        .. System.IO.Hashing.Crc32.Hash(plain), .. Little((ulong)plain.Length)[..4],
    ];
}
