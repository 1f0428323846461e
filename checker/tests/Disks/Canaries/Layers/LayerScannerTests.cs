using System.IO.Compression;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;
using Elastickv.Jepsen.Checker.Disks.Needles;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

internal sealed class LayerScannerTests
{
    private static readonly byte[] Wall = [.. Enumerable.Repeat((byte)0xFF, 50)];
    private static readonly byte[] Binary = Scans.Noise(32);

    [TestCase("base64", "base64", 53)]
    [TestCase("hex lower", "hexadecimal", 53)]
    [TestCase("UTF-16 little", "UTF-16", 53)]
    [TestCase("UTF-8 of Latin-1", "UTF-8", 50)]
    [TestCase("percent, all lower", "percent encoding", 50)]
    [TestCase("C octal", "backslash escapes", 50)]
    [TestCase("Go %v", "numbers", 54)]
    [TestCase("numbered characters", "numbered characters", 50)]
    [TestCase("uuencode", "uuencode", 69)]
    [TestCase("hex inside JSON inside base64", "hexadecimal inside base64", 53)]
    public void An_encoded_leak_is_reported_at_the_start_of_its_outermost_encoding(string encoding, string name, long offset)
    {
        Assert.That(Scan([.. Wall, .. "is "u8, .. Encodings.All[encoding](Binary), .. Wall], Binary, at: 1000), Is.EqualTo($"{name} at {1000 + offset}"));
        Assert.That(Scan([.. Wall, .. "is "u8, .. Encodings.All[encoding]([.. Binary[..24], .. Wall]), .. Wall], Binary, at: 1000), Is.EqualTo($"part {name} at {1000 + offset}"));
    }

    [Test]
    public void A_plain_leak_is_reported_at_its_start_offset([Values] bool isText)
    {
        var value = isText ? Scans.Late : Binary;

        Assert.That(Scan([.. Wall, .. "is "u8, .. value, .. Wall], value, at: 1000), Is.EqualTo("plain at 1053"));
        Assert.That(Scan([.. Wall, .. "is "u8, .. value[4..26], .. Wall], value, at: 1000), Is.EqualTo("part plain at 1053"));
    }

    [Test]
    public void A_value_begins_before_its_needle_but_not_before_the_file()
    {
        Assert.That(Scan([.. Wall, .. Binary], Binary, needleFrom: 8), Is.EqualTo("plain at 50"));
        Assert.That(Scan([.. Wall, .. Binary.Reverse()], Binary, needleFrom: 8), Is.EqualTo("plain at 50"));
        Assert.That(Scan(Binary[8..], Binary, needleFrom: 8), Is.EqualTo("plain at 0"));
    }

    [Test]
    public void Parts_outside_long_runs_are_searched_for_in_files_up_to_64_MiB([Values] bool isText, [Values(0, 1)] int more)
    {
        var value = isText ? Scans.Late : Binary;

        Assert.That(Scan([.. Wall, .. value[..22], .. Wall], value, length: PartSearch.LongestFile + more), Is.EqualTo(more == 0 ? "part plain at 50" : ""));
    }

    [Test]
    public void The_shortest_value_is_found_in_the_shortest_run()
    {
        byte[] latin = [0xE9, .. Scans.Late[1..]];

        Assert.That(Scan(Encodings.All["hex lower"](Binary[..16]), Binary[..16]), Is.EqualTo("hexadecimal at 0"));
        Assert.That(Scan(Encodings.All["base64"](Binary)[..^1], Binary), Is.EqualTo("base64 at 0"));
        Assert.That(Scan(Encodings.All["UTF-8 of Latin-1"](latin), latin), Is.EqualTo("UTF-8 at 0"));
    }

    /// <summary>The value has 47 letters; the run holds the first twenty of them.</summary>
    [Test]
    public void A_run_that_is_too_short_for_a_whole_value_is_not_decoded([Values("percent", "wide")] string encoding, [Values(46, 47)] int length)
    {
        byte[] value = [.. Scans.Late, .. "o6GaV0hBi8KtM3z"u8];
        var text = Views.Text(value.AsSpan(0, 20)).PadRight(50, '.');
        var run = encoding == "wide" ? string.Join('\0', text.ToCharArray()) : text.Replace("R", "%52", StringComparison.Ordinal);

        Assert.That(Scan(Views.Bytes(run[..length]), value), length == 47 ? Does.StartWith("part") : Is.Empty);
    }

    /// <summary>Base64 of the value has 43 letters.</summary>
    [Test]
    public void A_UTF8_run_too_short_for_a_whole_value_is_not_decoded([Values(42, 43)] int length) => Assert.That(
        Scan(Views.Bytes(Views.Text(Encodings.All["UTF-8 of Latin-1"](Binary[..20])).PadRight(length)), Binary), Is.EqualTo(length == 43 ? "part UTF-8 at 0" : ""));

    [Test]
    public void Nested_encodings_are_undone_up_to_a_limit_that_is_reported([Values(4, 5, 12, 13)] int depth) =>
        Assert.That(
            Scan(Nested(Binary, depth, Encodings.All["base64"]), Binary),
            Is.EqualTo(depth <= 12
                ? Views.Repeat("base64 inside ", depth - 1) + "base64 at 0"
                : "is nested more than 12 layers deep"));

    [Test]
    public void A_long_run_of_one_byte_does_not_reach_the_limit([Values('\0', '\\', '"', '3')] char filler) =>
        Assert.That(Scan([.. Wall, .. Enumerable.Repeat((byte)filler, 1 << 18), .. Wall]), Is.Empty);

    [Test]
    public void A_run_of_escapes_within_text_does_not_reach_the_limit([Values('\\', '"', '\'')] char escape) =>
        Assert.That(
            Scan(Views.Bytes($"a line of ordinary text before the run.{new string(escape, 1 << 14)}and after it")),
            Is.Empty);

    [Test]
    public void Twelve_compression_layers_are_unpacked_and_a_thirteenth_is_reported()
    {
        Assert.That(Scan(Nested(Scans.Late, 12, Gzip)), Does.StartWith(Views.Repeat("a gzip stream inside ", 11) + "a gzip stream at 0"));
        Assert.That(Scan(Nested(Scans.Late, 13, Gzip)), Is.EqualTo("is nested more than 12 layers deep"));
        Assert.That(Scan(Nested([0x78, 0x9C, .. Deflate(Wall)], 12, Gzip)), Is.Empty, "the header of zlib may be an accident");
    }

    [Test]
    public void A_stream_is_read_from_the_file_beyond_the_piece() =>
        Assert.That(Scan([.. Wall, .. Gzip([.. Wall, .. Gzip(Scans.Late)])], at: 1000, piece: 60), Is.EqualTo("a gzip stream inside a gzip stream at 1050"));

    [Test]
    public void A_stream_is_read_from_the_text_that_it_is_encoded_in() =>
        Assert.That(Scan(Encodings.All["base64"]([.. Wall, .. Gzip(Scans.Late)])), Is.EqualTo("a gzip stream inside base64 at 0"));

    [TestCase(53, "a gzip stream at 50")]
    [TestCase(54, "")]
    public void A_stream_whose_header_was_in_the_piece_before_is_not_unpacked_again(int seen, string found) =>
        Assert.That(Scan([.. Wall, .. Gzip(Scans.Late)], seen: seen), Is.EqualTo(found));

    [Test]
    public void A_headerless_stream_is_tried_only_at_the_start_of_a_file_or_unpacked_stream()
    {
        var bare = Deflate(Scans.Late);

        Assert.That(Scan(bare), Is.EqualTo("a deflate stream at 0"));
        Assert.That(Scan([.. Wall, .. Gzip(bare)], at: 7), Is.EqualTo("a deflate stream inside a gzip stream at 57"));
        Assert.That(new[] { Scan(bare, at: 7), Scan(bare, seen: 1), Scan(bare, place: Place.FileName), Scan(Encodings.All["base64"](bare)) }, Has.All.Empty);
    }

    [Test]
    public void A_broken_stream_is_reported_only_if_it_has_a_header_and_starts_the_file()
    {
        byte[] broken = [0x1F, 0x8B, 8, .. new byte[7], .. Wall];

        Assert.That(Scan(broken), Does.Contain("gzip").And.Contain("truncated"));
        Assert.That(new[] { Scan([.. Wall, .. broken]), Scan([.. Wall, .. broken], at: 50), Scan(Gzip(broken)), Scan(Deflate(Wall, end: 286)) }, Has.All.Empty);
    }

    [TestCase(0x1F, 25, true)]
    [TestCase(0x1F, 26, false)]
    [TestCase(0x7F, 26, false)]
    [TestCase(0x7E, 26, true)]
    [TestCase(9, 26, true)]
    [TestCase(10, 26, true)]
    [TestCase(13, 26, true)]
    public void Output_of_a_broken_stream_is_decoded_if_its_start_is_90_percent_text(byte other, int count, bool isDecoded)
    {
        byte[] plain = [.. Enumerable.Repeat(other, count), .. Views.Bytes(Convert.ToBase64String(Scans.Late).PadRight(4200))];

        Assert.That(Scan(Deflate(plain, end: 286)), Is.EqualTo(isDecoded ? "base64 inside a deflate stream at 0" : ""));
    }

    [Test]
    public void The_text_ratio_of_output_under_256_bytes_uses_all_its_bytes([Values(10, 11)] int zeros)
    {
        var packed = new MemoryStream();
        using (var frames = new Snappier.SnappyStream(packed, CompressionMode.Compress))
        {
            foreach (var chunk in Views.Bytes(Convert.ToBase64String(Scans.Late).PadRight(100 - zeros).PadRight(100, '\0')).Chunk(10))
            {
                frames.Write(chunk);
                frames.Flush();
            }
        }

        Assert.That(Scan([.. Wall, .. packed.ToArray(), 0, 9, 0, 0, .. Wall]), Is.EqualTo(zeros == 10 ? "base64 inside a snappy stream at 50" : ""));
    }

    [Test]
    public void A_headerless_stream_is_not_tried_at_the_start_of_a_later_piece() =>
        Assert.That(Scan(Gzip([.. Views.Bytes(new string('\u00FF', (1 << 18) - SegmentScanner.Overlap)), .. Deflate(Scans.Late), .. new byte[5000]])), Is.Empty);

    [Test]
    public void The_file_extension_applies_only_to_the_outermost_compression()
    {
        var packed = new MemoryStream();
        using (var brotli = new BrotliStream(packed, CompressionLevel.Optimal))
            brotli.Write([.. Scans.Late, .. new byte[300]]);

        Assert.That(Scan(packed.ToArray(), name: "old.br"), Is.EqualTo("a brotli stream at 0"));
        Assert.That(Scan(Gzip(packed.ToArray()), name: "old.br"), Does.Not.Contain("inside"));
    }

    [Test]
    public void Nothing_of_one_file_is_carried_over_to_the_next() =>
        Assert.That(Scan(Deflate(Scans.Late), at: 7, fileBefore: [.. Deflate(Wall), .. Scans.Late[..24], .. Wall, .. Scans.Late]), Is.Empty);

    private static byte[] Nested(byte[] plain, int depth, Func<byte[], byte[]> wrap) => Enumerable.Range(0, depth).Aggregate(plain, (inner, _) => wrap(inner));

    /// <summary>With something to compress, or it would be stored as it is.</summary>
    private static byte[] Gzip(byte[] plain) => Encodings.All["gzip"]([.. plain, .. Enumerable.Repeat((byte)0xFF, 300)]);

    private static byte[] Deflate(byte[] plain, int end = 256) =>
        plain.Aggregate(new ForgedDeflate().Block(1, last: true), (stream, literal) => stream.Symbol(literal)).Symbol(end).ToArray(zeros: 4);

    /// <summary>Scans a text that stands somewhere in a file, and says what was found and what was left.</summary>
    private static string Scan(
        byte[] text, byte[]? value = null, int at = 0, int seen = 0, int? piece = null, long? length = null, int needleFrom = 0,
        Place place = Place.Other, string name = "old", byte[]? fileBefore = null)
    {
        value ??= Scans.Late;
        var file = DiskFile.Of(name, [.. new byte[at], .. text]) with { Length = length ?? (at + text.Length) };
        var tally = new CanaryScan(TestRun.Of([], [Scans.Written(value)])).Tally;
        var budget = new UnpackBudget();
        var scanner = new LayerScanner(new NeedleIndex([new Needle(value.AsMemory(needleFrom), needleFrom)]), new PartSearch([value, Scans.Control], _ => true), tally, budget);
        var image = new DiskImage("n1", "final", [file]);
        if (fileBefore is not null)
            scanner.ScanPiece(fileBefore, 0, new Origin(image, DiskFile.Of("before", fileBefore), place, 0));

        scanner.ScanPiece(text.AsSpan(0, piece ?? text.Length), seen, new Origin(image, file, place, at));

        var found = tally.Leaks.Where(leaks => leaks.Path == name).SelectMany(leaks => leaks.First)
            .Select(leak => $"{(leak.Part is null ? "" : "part ")}{leak.Layer?.ToString() ?? "plain"} at {leak.Origin.Offset}");
        return string.Join("; ", found.Concat(budget.Skipped.Select(left => left.Reason)));
    }
}
