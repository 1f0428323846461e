using System.IO.Compression;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;
using Elastickv.Jepsen.Checker.Disks.Needles;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

/// <summary>Whatever a scan leaves out must be reported, and one text must not affect the next.</summary>
internal sealed class LayerLimitsTests
{
    private static readonly byte[] Value = Scans.Noise(32);

    [TestCase(5, "")]
    [TestCase(6, "exceeds the limit on decompressed data for one file")]
    public void Encodings_count_against_the_budget_from_the_fifth(int depth, string left)
    {
        var scan = new Scan(budget: 1);

        scan.Piece(Nest(depth));

        Assert.That(scan.Leaks, depth == 5 ? Is.EqualTo(1) : Is.Zero);
        Assert.That(scan.Left, Is.EqualTo(left));
    }

    [Test]
    public void Encodings_side_by_side_do_not_count_against_the_budget()
    {
        var scan = new Scan(budget: 0);

        scan.Piece([.. Enumerable.Range(0, 9).SelectMany(_ => Nest(4).Append((byte)0xFF))]);

        Assert.That((scan.Leaks, scan.Left), Is.EqualTo((1, "")));
    }

    [Test]
    public void A_deeply_nested_value_is_found_in_every_file_that_has_it()
    {
        var scan = new Scan();

        scan.Piece(Nest(6), "a");
        scan.Piece(Nest(6), "b");
        scan.View(Nest(6), "c");

        Assert.That(scan.Leaks, Is.EqualTo(3));
    }

    [Test]
    public void A_match_is_not_reported_again_for_the_next_file([Values(24, 32)] int length)
    {
        var scan = new Scan();

        scan.View(Value[..length], "a");
        scan.View(Scans.Noise(32, seed: 2), "b");

        Assert.That(scan.Leaks, Is.EqualTo(1));
    }

    [TestCase(0, Place.Other, "")]
    [TestCase(1, Place.FileName, "")]
    [TestCase(1, Place.Other, "is encoded as text and could not be decoded beyond 800 bytes")]
    public void A_stream_that_goes_on_in_a_file_that_cannot_be_reread_is_reported(int more, Place place, string left)
    {
        var text = Pack(Scans.Noise(900, seed: 2))[..800];
        var file = DiskFile.Of("a", text) with
        {
            Length = text.Length + more,
            Open = () => new GZipStream(Stream.Null, CompressionMode.Decompress),
        };
        var scan = new Scan();

        scan.Scanner.ScanPiece(text, 0, Locate(file) with { Place = place });

        Assert.That(scan.Left, Is.EqualTo(left));
    }

    [Test]
    public void A_stream_that_was_followed_hides_none_in_the_next_file([Values] bool isView)
    {
        var (scan, first) = (new Scan(), Pack(Scans.Noise(900, seed: 2)));
        scan.Scanner.ScanPiece(first.AsSpan(0, 800), 0, Locate(DiskFile.Of("a", first)));
        Action<byte[], string> next = isView ? scan.View : scan.Piece;

        next(Pack([.. Value, .. new byte[300]]), "b");

        Assert.That((scan.Leaks, scan.Left), Is.EqualTo((1, "")));
    }

    [Test]
    public void A_stream_is_followed_only_to_its_end_or_that_of_the_file([Values(0, 5000)] int gap)
    {
        var (scan, opened) = (new Scan(), 0);
        var stream = Pack(Scans.Noise(900, seed: 2));
        byte[] text = gap == 0 ? stream[..1000] : [.. stream, .. new byte[gap], .. Nest(1)];
        var file = DiskFile.Of("a", text) with { Open = Open };

        scan.Scanner.ScanPiece(text.AsSpan(0, 800), 0, Locate(file));

        Assert.That((scan.Leaks, opened), Is.EqualTo((0, 1)));

        Stream Open()
        {
            opened++;
            return new MemoryStream(text);
        }
    }

    [TestCase(1, 3)]
    [TestCase(3, 3)]
    [TestCase(4, null)]
    public void A_repetition_is_shortened_up_to_its_longest_pattern(int period, int? kept)
    {
        var text = Views.Bytes(Views.Repeat("abcd"[..period], 60));

        Assert.That(Repetition.Shorten(text, Math.Min(period, 3), 3).Length, Is.EqualTo(kept + period ?? text.Length));
    }

    [TestCase(38, ExpectedResult = 38)]
    [TestCase(39, ExpectedResult = 4)]
    public int A_short_text_is_not_searched_for_a_pattern(int length) =>
        Repetition.Shorten(new byte[length], 3, 3).Length;

    [TestCase("\"\" a", "\" a")]
    [TestCase("a \"\"", "a \"")]
    [TestCase("a \"\" b", null)]
    [TestCase(@"a '\'' b", "a ' b")]
    [TestCase("a &none; b", null)]
    public void Quotes_are_decoded_unless_they_are_an_empty_field(string text, string? plain) =>
        Assert.That(Views.Of(QuotedText.Decode, text).LastOrDefault().Text, Is.EqualTo(plain));

    [TestCase("", ExpectedResult = false)]
    [TestCase("n1 ", ExpectedResult = true)]
    public bool A_dump_without_a_prefix_is_left_to_the_plain_decoder(string prefix) => Views.Of(
        PrefixedDumps.Decode,
        $"dump\n{prefix}00000000: 0102 0304 0506 0708\n{prefix}00000008: 1112 1314 1516 1718\n").Count > 0;

    [Test]
    public void A_memory_dump_may_have_empty_lines_and_words_without_leading_zeros() => Assert.That(
        Views.Of(MemoryDumps.Decode, $"0x1000: \n0x1000:{Views.Repeat(" 0x141 <f> <g+0xad>", 8)}")
            .Select(view => view.Text),
        Has.Member(Views.Repeat("A\u0001", 8)));

    private static byte[] Pack(byte[] plain) => Encodings.All["base64"](Encodings.All["gzip"](plain));

    private static byte[] Nest(int depth) => depth == 0 ? Value : Encodings.All["percent, all lower"](Nest(depth - 1));

    private static Origin Locate(DiskFile file) => new(new DiskImage("n1", "final", [file]), file, Place.Other, 0);

    private sealed class Scan(long budget = UnpackBudget.BytesPerFile)
    {
        private readonly ScanTally _tally = new CanaryScan(TestRun.Of([], [Scans.Written(Value)])).Tally;
        private readonly UnpackBudget _budget = new(budget);

        public LayerScanner Scanner =>
            field ??= new(new([new Needle(Value, 0)]), new([Value, Scans.Control], _ => true), _tally, _budget);

        /// <summary>The number of files with a leak.</summary>
        public int Leaks => _tally.Leaks.Count;

        public string Left => string.Concat(_budget.Skipped.Select(left => left.Reason));

        public void Piece(byte[] text, string name = "a") =>
            Scanner.ScanPiece(text, 0, Locate(DiskFile.Of(name, text)));

        public void View(byte[] text, string name) => Scanner.ScanView(text, "a block", Locate(DiskFile.Of(name, [])));
    }
}
