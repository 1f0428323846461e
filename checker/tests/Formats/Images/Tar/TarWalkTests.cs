using Elastickv.Jepsen.Checker.Formats.Images.Tar;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Images.Tar;

internal sealed class TarWalkTests
{
    private const string Malformed = "the sparse map of a file in the archive is malformed";

    [Test]
    public void Pax_headers_override_long_names_and_apply_to_one_member([Values('1', '2')] char type)
    {
        var link = ForgedArchive.Member(type, "short", "", (157, "s"));
        byte[] names = [.. ForgedArchive.Member('L', "", "long\0"), .. ForgedArchive.Member('K', "", "l\0")];

        Assert.That(Told(ForgedArchive.Pax("path=pax linkpath=p"), names, link, names, link, link), Is.EqualTo("pax>p long>l short>s"));
    }

    [Test]
    public void The_size_may_come_from_a_local_or_global_pax_header()
    {
        var file = ForgedArchive.Member('0', "a", "12345");

        Assert.That(Told(file, ForgedArchive.Pax("size=2", 'g'), ForgedArchive.Pax("size=3"), file, file), Is.EqualTo("a 5 (0, 5) 12345 a 3 (0, 3) 123 a 2 (0, 2) 12"));
    }

    [Test]
    public void Members_that_are_not_files_are_skipped([Values('3', '4', '5', '6', 'D', 'V', '0')] char type)
    {
        Assert.That(Told(ForgedArchive.Member(type, type == '0' ? "old/" : "other"), ForgedArchive.Member('0', "a")), Is.EqualTo("a 0 (0, 0) "));
    }

    [TestCase("size=9 map=1,1,7,2", "abc", ExpectedResult = "a 9 (1, 1) (7, 2) abc")]
    [TestCase("size=1 realsize=9 name=b map=0,1,1,2", "abc", ExpectedResult = "b 9 (0, 1) (1, 2) abc")]
    [TestCase("size=9 offset=4 numbytes=3", "abc", ExpectedResult = "a 9 (4, 3) abc")]
    [TestCase("size=9 numblocks=0", "", ExpectedResult = "a 9  ")]
    [TestCase("size=9 map=", "", ExpectedResult = "a 9  ")]
    [TestCase("size=9 map=1", "abc", ExpectedResult = Malformed)]
    [TestCase("size=9 map=1,2,2,1", "abc", ExpectedResult = Malformed)]
    [TestCase("size=9 map=7,3", "abc", ExpectedResult = Malformed)]
    [TestCase("size=9 map=1,2", "abc", ExpectedResult = "the size of a sparse file in the archive does not match its sparse map")]
    [TestCase("map=1,3", "abc", ExpectedResult = "a sparse file in the archive has no length")]
    [TestCase("realsize=9 major=1", "0\n", ExpectedResult = Malformed)]
    public string Ranges_of_a_sparse_file_lie_in_order_inside_it(string records, string content) =>
        Told(ForgedArchive.Pax("path=a " + Listed(records.Split(' ').Select(record => "GNU.sparse." + record))), ForgedArchive.Member('0', "x", content));

    [TestCase(20, ExpectedResult = "a 9 (4, 3) abc")]
    [TestCase(21, ExpectedResult = Malformed)]
    public string Numbers_before_the_content_have_up_to_twenty_digits(int digits) =>
        Told(ForgedArchive.Pax("GNU.sparse.major=1 GNU.sparse.realsize=9"), ForgedArchive.Member('0', "a", ("1".PadLeft(digits, '0') + "\n4\n3\n").PadRight(512) + "abc"));

    [Test]
    public void Old_GNU_sparse_files_have_four_ranges_in_the_header_and_more_after_it()
    {
        var header = ForgedArchive.Member('S', "a", "", [(124, "5"), (482, "1"), (483, "12"), .. "01214161".Select((digit, i) => (386 + (12 * i), $"{digit}"))]);
        var more = Changed(new byte[512], 0, Utf8("10".PadRight(12) + "1"));

        Assert.That(Told(header, more, Utf8("abcde".PadRight(512))), Is.EqualTo("a 10 (0, 1) (2, 1) (4, 1) (6, 1) (8, 1) abcde"));
    }

    [Test]
    public void A_sparse_map_beyond_the_extent_limit_is_rejected()
    {
        Assert.That(
            () => SparseMap.Add([.. new TarExtent[SparseMap.MaximumExtents]], 0, 0),
            Throws.TypeOf<InvalidDataException>().With.Message.Contains("too many holes"));
    }

    [Test]
    public void An_unsupported_or_damaged_archive_is_rejected_with_the_reason()
    {
        Assert.That(Told(ForgedArchive.Member('M', "a")), Does.Contain("multi-volume"));
        Assert.That(Told(Filled(512)), Does.Contain("invalid data"));
        Assert.That(Told(ForgedArchive.Member('L', "a", "", (124, "4000001"))), Does.Contain("too long"));
        Assert.That(Told(ForgedArchive.Member('L', "a", "", (124, "4000000"))), Is.EqualTo("it is truncated: the end-of-archive marker is missing"));
    }

    private static string Told(params byte[][] members)
    {
        var (walk, told, buffer) = (new TarWalk(ForgedArchive.Of(members)), new List<string>(), new byte[100]);
        try
        {
            while (walk.Next() is { } member)
            {
                var ranges = Listed(member.Extents.Select(extent => (extent.Offset, extent.Length)));
                told.Add(member.Name + (member.LinkTo is { } target ? ">" + target : $" {member.Length} {ranges} {TextOf(buffer.AsSpan(0, walk.Read(buffer)))}"));
            }
            return Listed(told.Concat(walk.Links.Select(link => $"{link.Name}>{link.Target}")));
        }
        catch (InvalidDataException exception)
        {
            return exception.Message;
        }
    }
}
