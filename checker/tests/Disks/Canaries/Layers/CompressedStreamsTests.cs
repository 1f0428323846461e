using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

internal sealed class CompressedStreamsTests
{
    [TestCase("1F8B081F", "a gzip stream")]
    [TestCase("78010000", "a zlib stream")]
    [TestCase("785E0000", "a zlib stream")]
    [TestCase("789C0000", "a zlib stream")]
    [TestCase("78DA0000", "a zlib stream")]
    [TestCase("28B52FFD", "a zstd stream")]
    [TestCase("04224D18", "an lz4 stream")]
    [TestCase("FD377A585A00", "an xz stream")]
    [TestCase("FF060000734E61507059", "a snappy stream")]
    [TestCase("425A6839314159265359", "a bzip2 stream")]
    [TestCase("504B03041400000008000000000000000000000000000000000001000000", "a zip archive")]
    public void A_complete_compression_header_is_found_once_at_any_offset(string hex, string name)
    {
        var header = Convert.FromHexString(hex);

        // Behind a header of zlib this goes on as a stored block of 256 bytes.
        byte[] behind = [0x01, 0xFF, 0xFE, .. new byte[70]];
        for (var at = 0; at < 70; at++)
        {
            Assert.That(Find([.. new byte[at], .. header]), Is.EqualTo(new[] { (at, name) }));
            Assert.That(Find([.. new byte[at], .. header, .. behind]), Is.EqualTo(new[] { (at, name) }));
            Assert.That(Find([.. new byte[at], .. header[..^1]]), Is.Empty);
        }
    }

    [Test]
    public void Bytes_that_only_resemble_a_header_are_ignored(
        [Values("1F8B0820", "1F8B07", "789C07", "28B52F", "04224D", "FD377A585B", "FF060000", "425A6939314159265359", "425A6839314159", "314159265359", "4B0304", "504B0304")]
        string hex) => Assert.That(Find([.. Convert.FromHexString(hex), .. new byte[70]]), Is.Empty);

    [Test]
    public void Headers_side_by_side_are_all_found() =>
        Assert.That(Find(Convert.FromHexString(Views.Repeat("1F8B0800", 40))).Select(found => found.Offset), Is.EqualTo(Enumerable.Range(0, 40).Select(number => 4 * number)));

    [Test]
    public void The_header_search_does_not_read_past_the_end_of_the_span([Values(1, 32, 64)] int length)
    {
        byte[] buffer = [.. new byte[length - 1], 0x1F, 0x8B, 8, 0];

        Assert.That(Find(buffer.AsSpan(0, length)), Is.Empty);
    }

    private static List<(int Offset, string Name)> Find(ReadOnlySpan<byte> text)
    {
        var found = new List<(int Offset, Packing Packing)>();
        CompressedStreams.Find(text, found);
        return found.ConvertAll(stream => (stream.Offset, stream.Packing.Name));
    }
}
