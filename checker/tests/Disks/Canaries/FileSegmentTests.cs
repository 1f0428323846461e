using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

internal sealed class FileSegmentTests
{
    private const long Size = 32 << 20;
    private static readonly DiskImage Image = new("n1", "final", []);

    [Test]
    public void An_empty_file_is_not_opened() => Assert.That(FileSegment.Of(Image, new DiskFile("old", 0, () => throw new IOException())), Is.Empty);

    [TestCase(Size, new[] { 0, Size })]
    [TestCase(Size + 1, new[] { 0, Size, Size, Size + 1 })]
    public void A_long_file_is_cut_every_32_MiB(long length, long[] bounds) => Assert.That(Bounds(new DiskFile("old", length, () => new Claimed(length))), Is.EqualTo(bounds));

    [Test]
    public void Sparse_holes_are_skipped_except_for_one_needle_length_at_each_edge()
    {
        const int Block = 1 << 16;
        var path = Path.GetTempFileName();
        try
        {
            using (var stream = File.OpenWrite(path))
            {
                stream.Write(Scans.Noise(Block));
                stream.Position = Size;
                stream.Write(Scans.Noise(Block));
            }

            var file = new DiskFile("old", Size + Block, () => File.OpenRead(path));
            Assume.That(DataExtents.LengthOf(file), Is.EqualTo(2 * Block), "the file system tells holes");
            Assert.That(Bounds(file), Is.EqualTo(new[] { 0, Block + 64, Size - 64, Size + Block }));
        }
        finally
        {
            File.Delete(path);
        }
    }

    private static IEnumerable<long> Bounds(DiskFile file) => FileSegment.Of(Image, file).SelectMany(segment => new[] { segment.Start, segment.End });

    private sealed class Claimed(long length) : MemoryStream
    {
        public override long Length => length;
    }
}
