using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Pebble;

internal sealed class LogRestTests
{
    private const int Block = 32 << 10;
    private const string NoEnd = "(0, 1); (12, the data here is neither a log record nor an end-of-log marker)";
    private const string End = "(0, 1); ";
    private static readonly byte[] Own = ForgedBlocks.Chunk(5, [1]);
    private static readonly byte[] Older = new ForgedPebbleLog(3).Record(Filled(20)).ToArray();

    [TestCase("02 03 04 01", ExpectedResult = "(0, 3) (24, 1); ")]
    [TestCase("02 01", ExpectedResult = "(8, 1); (8, the previous record is incomplete)")]
    [TestCase("04 01 04", ExpectedResult = "(8, 1); (0, a record has no beginning) (16, a record has no beginning)")]
    public string A_record_needs_its_first_and_last_chunk(string types) => Told([.. Hex(types).SelectMany(type => ForgedBlocks.Chunk(type, [1]))]);

    [Test]
    public void Trailing_bytes_shorter_than_a_header_are_a_torn_header()
    {
        Assert.That(Told([.. Own, .. Filled(18)]), Is.EqualTo(End));
        Assert.That(Told([.. Own, .. Filled(19)]), Is.EqualTo(NoEnd));
    }

    [Test]
    public void A_chunk_may_reach_beyond_the_file_but_not_beyond_its_block()
    {
        var chunk = ForgedBlocks.Chunk(5, Filled(Block));

        Assert.That(Told([.. Own, .. chunk[..100]]), Is.EqualTo(End));
        Assert.That(Told([.. Own, .. chunk]), Is.EqualTo(NoEnd));
    }

    [Test]
    public void An_older_log_explains_trailing_bytes_except_a_corrupt_chunk_of_the_current_log()
    {
        Assert.That(Told([.. Own, .. Filled(30), .. Older, .. Filled(30)]), Is.EqualTo(End));
        Assert.That(Told([.. Own, .. Changed(Older, ^1, 0), .. Older]), Is.EqualTo(End));
        Assert.That(Told([.. Own, .. Filled(Block - 12), .. Older]), Is.EqualTo(End));
        Assert.That(Told([.. Own, .. Changed(Own, ^1, 2), .. Older]), Is.EqualTo(NoEnd));
        Assert.That(Told([.. Own, .. Changed(ForgedBlocks.Chunk(5, Filled(Block - 23)), ^1, 2), .. Older]), Is.EqualTo(NoEnd));
    }

    [Test]
    public void Zeros_are_an_end_only_if_nothing_follows_in_a_later_block()
    {
        Assert.That(Told([.. Own, .. new byte[Block + 100]]), Is.EqualTo(End));
        Assert.That(Told([.. Own, .. new byte[Block + 100], 1]), Is.EqualTo(NoEnd));
        Assert.That(Told([.. Own, .. Filled(Block + 100)]), Is.EqualTo(NoEnd));
    }

    [TestCase("00000000 0000 05 08000000", ExpectedResult = End)]
    [TestCase("01000000 0000 05 08000000", ExpectedResult = NoEnd)]
    [TestCase("00000000 0000 20 08000000", ExpectedResult = NoEnd)]
    public string A_closed_log_ends_with_a_header_without_checksum_and_length(string header) => Told([.. Own, .. Hex(header), .. Filled(30)]);

    [TestCase(1024, 512, ExpectedResult = End)]
    [TestCase(1024, 513, ExpectedResult = NoEnd)]
    [TestCase(1025, 1024, ExpectedResult = End)]
    [TestCase(500, 100, ExpectedResult = NoEnd)]
    public string A_torn_chunk_ends_in_a_sector_of_zeros(int end, int written) =>
        Told(Changed([.. Own, .. ForgedBlocks.Chunk(5, Filled(end - 23))], written, new byte[end - written]));

    [Test]
    public void Reading_resumes_after_a_gap()
    {
        var empty = ForgedBlocks.Chunk(1, []);

        Assert.That(Told([.. empty, .. Filled(3), .. empty]), Is.EqualTo("(0, 0) (10, 0); (7, 3 bytes are not part of the log, although the log continues after them)"));
        Assert.That(Told([.. empty, .. Filled(Block - 7), .. empty]), Is.EqualTo("(0, 0) (32768, 0); (7, 32761 bytes are not part of the log, although the log continues after them)"));
        Assert.That(Told([.. empty, .. empty]), Is.EqualTo("(0, 0) (7, 0); "));
    }

    [TestCase(18, ExpectedResult = "")]
    [TestCase(19, ExpectedResult = "(32749, 19 bytes are not part of the log, although the log continues after them)")]
    public string Zeros_fill_a_block_only_where_no_header_fits(int zeros) =>
        Told([.. ForgedBlocks.Chunk(5, Filled(Block - 11 - zeros)), .. new byte[zeros], .. Own]).Split("; ")[1];

    [Test]
    public void Reading_ends_after_64_gaps()
    {
        var log = new LogFile(FileOf([.. Enumerable.Repeat<byte[]>([.. Own, .. Filled(8)], 70).SelectMany(part => part)]));

        Assert.That((log.Records().Count(), log.Damage.Count), Is.EqualTo((65, 65)));
    }

    [Test]
    public void A_corrupt_chunk_without_a_log_number_may_belong_to_an_older_log()
    {
        var chunk = ForgedBlocks.Chunk(1, [1]);

        Assert.That(Told([.. chunk, .. Changed(chunk, ^1, 2), .. Older]), Is.EqualTo(End));
    }

    private static string Told(byte[] file)
    {
        var log = new LogFile(FileOf(file));
        return $"{Listed(log.Records().Select(record => (record.Offset, record.Content.Length)))}; {Listed(log.Damage)}";
    }
}
