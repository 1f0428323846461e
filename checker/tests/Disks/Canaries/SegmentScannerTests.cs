using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;
using Elastickv.Jepsen.Checker.Disks.Needles;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

internal sealed class SegmentScannerTests
{
    private const int Buffer = SegmentScanner.BufferSize;
    private const int Segment = 32 << 20;
    private static readonly byte[] Value = NewBytes(40);

    [Test]
    public void A_canary_is_found_exactly_once_around_every_boundary([Values(Buffer - 63, Buffer, 2 * Buffer - 63, Segment, Segment + Buffer)] int boundary)
    {
        foreach (var shift in new[] { -41, -40, -39, -20, -1, 0, 1 })
        {
            var file = new byte[Math.Max(boundary + 100, 0)];
            Value.CopyTo(file, boundary + shift);

            var findings = Scan(new DiskFile("core", file.Length, () => new MemoryStream(file)));

            Assert.That(findings, Is.EqualTo(new[] { (long)boundary + shift }), $"shift {shift}");
        }
    }

    [Test]
    public void A_sparse_file_is_searched_up_to_the_edges_of_its_holes()
    {
        var folder = Directory.CreateTempSubdirectory("sparse-");
        try
        {
            var path = Path.Combine(folder.FullName, "sparse");
            using (var stream = File.Create(path))
            {
                stream.SetLength(1L << 30);
                stream.Position = (700 << 20) + 4096 - 40;
                stream.Write(Value);
            }

            Assert.That(Scan(FolderImage.Read("n1", "final", folder.FullName).Files.Single()), Is.EqualTo(new[] { (700L << 20) + 4096 - 40 }));
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [Test]
    public void A_stream_that_cannot_seek_is_read_from_its_beginning()
    {
        byte[] file = [.. new byte[100], .. Value];

        Assert.That(Scan(new DiskFile("core", file.Length, () => new PrefixedStream(file, Stream.Null))), Is.EqualTo(new[] { 100L }));
    }

    [TestCase(1_000, 99, false)]
    [TestCase(1_000, 100, true)]
    [TestCase(1_000, 1_000 + SegmentScanner.Overlap - 40, true)]
    [TestCase(1_000, 1_000 + SegmentScanner.Overlap - 39, false)]
    [TestCase(Buffer + 1_000, Buffer + 80, true)]
    [TestCase(2 * Buffer, Buffer + 200, true)]
    public void A_segment_scan_includes_the_trailing_overlap_but_does_not_count_its_bytes(int end, int at, bool isFound)
    {
        var content = new byte[end + 10_000];
        Value.CopyTo(content, at);

        var tally = ScanSegment(content, 100, end, CancellationToken.None);

        Assert.That(tally.Bytes, Is.EqualTo(end - 100));
        Assert.That(tally.Leaks.Select(file => file.First.Single().Origin.Offset), isFound ? Is.EqualTo(new long[] { at }) : Is.Empty);
    }

    [Test]
    public void A_segment_is_given_up_when_the_scan_is_cancelled() =>
        Assert.That(() => ScanSegment(Value, 0, 40, new CancellationToken(canceled: true)), Throws.InstanceOf<OperationCanceledException>());

    private static ScanTally ScanSegment(byte[] content, long start, long end, CancellationToken cancellationToken)
    {
        var image = new Disk("n1").With("core", content).Image;
        var tally = new CanaryScan(TestRun.Of([], [Scans.Written(Value)])).Tally;
        var layers = new LayerScanner(new NeedleIndex([new Needle(Value, 0)]), new PartSearch([], _ => false), tally, new UnpackBudget());
        new SegmentScanner(tally, layers).Scan(new FileSegment(image, image.Files[0], start, end), cancellationToken);
        return tally;
    }

    private static long[] Scan(DiskFile file)
    {
        var canary = new Canary(Phase.Phase2, "k", Value, Acked: true);
        var result = new CanaryScanChecker().Check(TestRun.Of([new DiskImage("n1", "final", [file])], [canary]), CancellationToken.None);
        return [.. result.Findings.Where(finding => finding.Kind == "canary-leak").Select(finding => finding.Offset!.Value)];
    }

    private static byte[] NewBytes(int count)
    {
        var bytes = new byte[count];
        new Random(99).NextBytes(bytes);
        return bytes;
    }
}
