using System.Formats.Tar;
using System.IO.Compression;
using System.Text;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;
using K4os.Compression.LZ4.Streams;
using PackedMode = SharpCompress.Compressors.CompressionMode;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

/// <summary>What backups and rotated logs are made of: packings in packings, each longer than any buffer.</summary>
internal sealed class UnpackedStreamTests
{
    private static readonly byte[] Value = "qT5vZ1mW8sRk3LxYb7Nc"u8.ToArray();

    /// <summary>600 bytes of words around the value, packed by xz 5.4: there is no other writer of that form here.</summary>
    private const string PackedByXz =
        "/Td6WFoAAATm1rRGAgAhARYAAAB0L+Wj4AJTAKNdADmbiEge2F2mJFGyU/z26JK/qb8Sl4kiJmZ2ae9YJgzOBXPRA4qvphlfnTqy/45KkM45cOnA4TdzuugBtazXzBp4+AoIuSMnSHA2N3qoqxbEjIiWKno2DTX9jhi042yVBQ+OMIg6"
        + "hr19wfdRdywzBrs8Tp8NP5QG4+MCOtG8LE9DnHPN7Q5e5B9GYNrU2xwxctIEUowkrohmIF67sYIffNTR1AAAAHyo8UagWs9lAAG/AdQEAADf2pa7scRn+wIAAAAABFla";

    private static readonly Dictionary<string, Func<byte[], byte[]>> Packings = new()
    {
        ["gzip"] = plain => Pack(plain, packed => new GZipStream(packed, CompressionLevel.Fastest)),
        ["zlib"] = plain => Pack(plain, packed => new ZLibStream(packed, CompressionLevel.Fastest)),
        ["deflate"] = plain => Pack(plain, packed => new DeflateStream(packed, CompressionLevel.Fastest)),
        ["zstd"] = plain => Pack(plain, packed => new SharpCompress.Compressors.ZStandard.CompressionStream(packed, 3, 0, false)),
        ["lz4"] = plain => Pack(plain, packed => LZ4Stream.Encode(packed)),
        ["snappy"] = plain => Pack(plain, packed => new Snappier.SnappyStream(packed, CompressionMode.Compress)),
        ["snappy block"] = plain => Snappier.Snappy.CompressToArray(plain),
        ["bzip2"] = plain => Pack(plain, packed => new SharpCompress.Compressors.BZip2.BZip2Stream(packed, PackedMode.Compress, false)),
        ["zip"] = Zip,
        ["tar"] = Tar,
    };

    /// <summary>Deflate and blocks of snappy have no mark, so they are only known where something begins.</summary>
    private static IEnumerable<object[]> Pairs =>
        from inner in Packings.Keys from outer in new[] { "gzip", "zstd", "zip", "tar" } where outer != "tar" || inner is not ("deflate" or "snappy block") select new object[] { inner, outer };

    [TestCaseSource(nameof(Pairs))]
    [Category("Slow")]
    public void A_value_is_found_in_each_compression_format_alone_and_nested(string inner, string outer)
    {
        var length = Thoroughness.Of(1_000_000, quick: outer == "gzip" ? 1_000_000 : 100_000);
        var content = Packings[inner](Log(length));

        var alone = Scan("old", content);
        var inside = Scan("old", Packings[outer](content));

        Assert.That((alone.Verdict, inside.Verdict), Is.EqualTo((Verdict.Invalid, Verdict.Invalid)));
    }

    [Test]
    public void Gzip_of_gzip_of_three_megabytes_is_searched_to_its_end() =>
        Assert.That(Scan("old.gz.gz", Packings["gzip"](Packings["gzip"](Log(length: 3_000_000)))).Findings.Single().Message, Does.Contain("a gzip stream inside a gzip stream"));

    [Test]
    public void A_rotated_log_is_found_in_a_packed_backup() =>
        Assert.That(Scan("backup.tar.gz", Packings["gzip"](Tar(Packings["gzip"](Log(length: 1_000_000))))).Verdict, Is.EqualTo(Verdict.Invalid));

    [Test]
    public void Xz_is_unpacked_too() => Assert.That(Scan("old.xz", Convert.FromBase64String(PackedByXz)).Verdict, Is.EqualTo(Verdict.Invalid));

    [Test]
    public void Brotli_is_recognized_by_the_file_extension() =>
        Assert.That(Scan("old.br", Pack(Log(length: 100_000), packed => new BrotliStream(packed, CompressionLevel.Fastest))).Verdict, Is.EqualTo(Verdict.Invalid));

    [Test]
    public void Lzip_is_recognized_at_the_start_of_a_file() =>
        Assert.That(Scan("old", Pack(Log(length: 100_000), packed => new SharpCompress.Compressors.LZMA.LZipStream(packed, PackedMode.Compress))).Verdict, Is.EqualTo(Verdict.Invalid));

    [TestCase("gzip")]
    [TestCase("zstd")]
    [TestCase("lz4")]
    public void A_damaged_compressed_stream_makes_the_verdict_unknown(string packing)
    {
        var packed = Packings[packing](Log(length: 600_000)[..500_000]);
        packed.AsSpan(packed.Length / 2, 100).Fill(0xFF);

        Assert.That(Scan("old", packed).Verdict, Is.EqualTo(Verdict.Unknown));
    }

    [Test]
    public void Compression_nested_too_deeply_makes_the_verdict_unknown()
    {
        var content = Log(length: 1_000);
        for (var depth = 0; depth <= Layer.MaximumDepth; depth++)
            content = Packings["gzip"](content);

        var result = Scan("old.gz", content);

        Assert.That((result.Verdict, result.Findings.Single().Message.Contains("nested more than", StringComparison.Ordinal)), Is.EqualTo((Verdict.Unknown, true)));
    }

    [Test]
    public void All_compression_layers_of_a_file_share_one_budget()
    {
        const int Most = 2_000_000;
        var budget = new UnpackBudget(Most);
        var disk = new Disk("n1").With("old.gz", Packings["gzip"](Packings["zstd"](new byte[3 * Most]))).Image;
        var origin = new Origin(disk, disk.Files[0], Place.Other, 0);

        using var outer = new UnpackedText(disk.Files[0].Open(), Packing.Gzip, origin, budget);
        Assert.That(outer.Next(), Is.True);
        using var inner = new UnpackedText(outer.OpenAt(0), Packing.Zstandard, origin, budget);
        var read = 0L;
        while (inner.Next())
            read += inner.Piece.Length - inner.Seen;

        Assert.That(read, Is.InRange(Most / 2, Most + 4096));
        Assert.That(budget.Skipped.Single().Reason, Does.Contain("limit on decompressed"));
    }

    [Test]
    public void A_stream_that_breaks_early_is_not_charged_to_the_budget()
    {
        var content = Packings["zlib"](Log(length: 100_000));
        content.AsSpan(content.Length / 2, 100).Fill(0xFF);
        var disk = new Disk("n1").With("old", content).Image;
        var origin = new Origin(disk, disk.Files[0], Place.Other, 0);
        var budget = new UnpackBudget(bytesPerFile: 1);

        using var text = new UnpackedText(disk.Files[0].Open(), Packing.Zlib, origin, budget);
        while (text.Next())
            continue;

        Assert.That((text.IsBroken, budget.IsSpent(origin)), Is.EqualTo((true, false)));
    }

    /// <summary>The value stands near the end, and its halves before it: no packing can leave it as it is.</summary>
    private static byte[] Log(int length)
    {
        var random = new Random(length);
        var text = new StringBuilder();
        while (text.Length < length)
            text.Append("time=2026-12-17T15:16:28Z level=INFO msg=\"applied an entry\" index=").Append(random.Next()).Append(random.Next()).Append('\n');
        return Encoding.ASCII.GetBytes($"{text} first={Encoding.ASCII.GetString(Value[..10])} second={Encoding.ASCII.GetString(Value[10..])} value=\"{Encoding.ASCII.GetString(Value)}\"\n");
    }

    private static byte[] Pack(byte[] plain, Func<Stream, Stream> packing)
    {
        var bytes = new MemoryStream();
        using (var stream = packing(bytes))
            stream.Write(plain);
        return bytes.ToArray();
    }

    private static byte[] Zip(byte[] plain)
    {
        var bytes = new MemoryStream();
        using (var archive = new ZipArchive(bytes, ZipArchiveMode.Create))
        {
            using var entry = archive.CreateEntry("node.log.1", CompressionLevel.Fastest).Open();
            entry.Write(plain);
        }

        return bytes.ToArray();
    }

    private static byte[] Tar(byte[] plain)
    {
        var bytes = new MemoryStream();
        using (var archive = new TarWriter(bytes))
        {
            archive.WriteEntry(new PaxTarEntry(TarEntryType.RegularFile, "logs/first") { DataStream = new MemoryStream(new byte[300_001]) });
            archive.WriteEntry(new PaxTarEntry(TarEntryType.RegularFile, "logs/log.1.gz") { DataStream = new MemoryStream(plain) });
        }

        return bytes.ToArray();
    }

    private static CheckResult Scan(string name, byte[] content)
    {
        var control = "a-value-of-phase-0-g7Qx9Lw2Zk"u8.ToArray();
        var disk = new Disk("n1").With("data/n1/fsm.db/first", control).With($"data/n1/{name}", content);
        return new CanaryScanChecker().Check(
            TestRun.Of([disk.Image], [new Canary(Phase.Phase0, "control", control, Acked: true), new Canary(Phase.Phase2, "k", Value, Acked: true)]), CancellationToken.None);
    }
}
