using System.IO.Compression;
using System.Text;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

internal sealed class CutStreamsTests
{
    [TestCase(255, ExpectedResult = false)]
    [TestCase(256, ExpectedResult = true)]
    public bool A_stream_within_the_overlap_needs_no_longer_piece(int length)
    {
        var cut = new CutStreams();
        cut.Add(Scans.Noise(length));
        return cut.Retry();
    }

    [Test]
    public void A_longer_piece_unpacks_only_the_streams_that_were_cut_and_have_grown()
    {
        var (cut, stream, other) = (new CutStreams(), Scans.Noise(600), Scans.Noise(600, seed: 2));
        cut.Add(stream.AsSpan(0, 300));
        cut.Retry();

        Assert.That(
            new[] { stream, stream[..300], other }.Select(one => cut.Wants(one)), Is.EqualTo([true, false, false]));
        cut.Add(stream);
        cut.Reset();
        Assert.That((cut.Retry(), cut.Wants(other)), Is.EqualTo((false, true)));
    }

    [Test]
    public void A_view_is_exhausted_once_a_read_hits_its_end()
    {
        using var view = new ViewStream([1, 2, 3]);

        Assert.That(
            new[] { 2, 2, 0, 1, 1 }.Select(size => (view.Read(new byte[size]), view.IsExhausted)).ToList(),
            Is.EqualTo([(2, false), (1, false), (0, false), (0, true), (0, true)]));
    }

    /// <summary>The text begins before the overlap of two pieces, and ends after it.</summary>
    [Test]
    public void A_compressed_value_is_found_in_base64_that_crosses_a_piece([Values] bool isInArchive)
    {
        var text = Encoding.ASCII.GetBytes(Convert.ToBase64String(Compress([.. Letters(20_000), .. Scans.Late])));
        byte[] file = [.. Enumerable.Repeat((byte)0xFF, SegmentScanner.BufferSize - 6_000), .. text];

        var found = Scans.Of(isInArchive ? Compress(file) : file);

        Assert.That(found.Single().Message, Does.Contain("gzip stream inside base64"));
    }

    private static IEnumerable<byte> Letters(int count) => Scans.Noise(count).Select(one => (byte)(0x80 | (one % 32)));

    private static byte[] Compress(byte[] plain)
    {
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Optimal))
            gzip.Write(plain);
        return packed.ToArray();
    }
}
