using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Images.Tar;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Images.Tar;

internal sealed class TarHeaderTests
{
    [TestCase('\0', "ustar", "top", ExpectedResult = "top/a")]
    [TestCase('7', "ustar", "", ExpectedResult = "a")]
    [TestCase('0', "ustar  ", "top", ExpectedResult = "a")]
    public string Only_POSIX_headers_have_a_name_prefix(char type, string magic, string prefix)
    {
        var header = TarHeader.Parse(ForgedArchive.Member(type, "a", "123456789", (157, new string('l', 100)), (257, magic), (345, prefix)))!;

        Assert.That(header, Is.EqualTo(new TarHeader(header.Name, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead, 9, '0', new string('l', 100))));
        return header.Name;
    }

    [TestCase("20 31 37 30 20 00", ExpectedResult = 120L)]
    [TestCase("80 00 01 02", ExpectedResult = 258L)]
    [TestCase("80 3fffffffffffffff", ExpectedResult = long.MaxValue / 2)]
    public long A_number_is_octal_or_binary(string field) => TarHeader.Number(Hex(field));

    [TestCase("38", "an invalid number")]
    [TestCase("2f", "an invalid number")]
    [TestCase("80 4000000000000000", "a number that is too large")]
    public void Other_numbers_are_refused(string field, string what)
    {
        Assert.That(() => TarHeader.Number(Hex(field)), Throws.TypeOf<InvalidDataException>().With.Message.EqualTo("a header of the archive has " + what));
    }

    [Test]
    public void An_archive_begins_with_a_right_checksum_or_as_gzip()
    {
        var header = ForgedArchive.Member('0', "a");
        byte[][] heads = [header, [0x1f, 0x8b], header[..511], Changed(header, 511, 1), Changed(header, 154, (byte)'x')];

        Assert.That(heads.Select(head => TarImage.Begins(head)), Is.EqualTo(new[] { true, true, false, false, false }));
    }
}
