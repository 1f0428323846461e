using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

internal sealed class ZipMemberTests
{
    [TestCase(63, 99, 4096, true)]
    [TestCase(20, 8, 1, true)]
    [TestCase(64, 8, 1, false)]
    [TestCase(20, 100, 1, false)]
    [TestCase(20, 8, 0, false)]
    [TestCase(20, 8, 4097, false)]
    public void A_zip_header_needs_a_plausible_version_method_and_name_length(byte version, byte method, int name, bool isHeader) =>
        Assert.That(ZipMember.IsHeader(Header(method, version, name)), Is.EqualTo(isHeader));

    [TestCase(8, "011000EFFF" + PackingTests.Letters)]
    [TestCase(9, "011000EFFF" + PackingTests.Letters)]
    [TestCase(12, PackingTests.Bzip2)]
    [TestCase(14, "090405005D000004000020908476BA8A75CFB40DB2E89F1387F8184CAE7FFFF34AC000")]
    [TestCase(93, PackingTests.Zstandard)]
    [TestCase(95, PackingTests.Xz)]
    public void A_member_is_unpacked_by_its_method(byte method, string hex)
    {
        using var plain = new StreamReader(ZipMember.Unpack(new MemoryStream([.. Header(method), .. Convert.FromHexString(hex)]))!);

        Assert.That(plain.ReadToEnd(), Is.EqualTo(Views.Sixteen));
    }

    [Test]
    public void A_stored_member_needs_no_unpacking() => Assert.That(ZipMember.Unpack(new MemoryStream(Header(0))), Is.Null);

    [TestCase(8, 1, "is encrypted")]
    [TestCase(98, 0, "uses compression method 98, which is not supported")]
    public void A_zip_member_that_cannot_be_unpacked_is_reported_with_its_offset(byte method, byte flags, string reason) =>
        Assert.That(
            Scans.Of([0xFF, 0xFF, .. Header(method, flags: flags)]).Single().Message,
            Does.Contain("old of n1").And.Contain($"offset 2 {reason}"));

    /// <summary>With its name and an extra field of two bytes.</summary>
    private static byte[] Header(byte method, byte version = 20, int name = 3, byte flags = 8) =>
        [.. "PK"u8, 3, 4, version, 0, flags, 0, method, .. new byte[17], (byte)name, (byte)(name >> 8), 2, 0, .. new byte[name + 2]];
}
