using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

internal sealed class BareStreamsTests
{
    [TestCase("4C5A4950010C", "old", "an lzip stream", true)]
    [TestCase("4C5A4950020C", "old", "an lzip stream", false)]
    [TestCase("4C5A495001", "old", "an lzip stream", false)]
    [TestCase("FFFFFFFFFFFF", "old.br", "a brotli stream", true)]
    [TestCase("FFFFFFFFFFFF", "old.br.txt", "a brotli stream", false)]
    [TestCase("011000EFFF61", "old", "a deflate stream", true)]
    [TestCase("011000EEFF61", "old", "a deflate stream", false)]
    [TestCase("102061616161", "old", "a snappy block", true)]
    [TestCase("0F2061616161", "old", "a snappy block", false)]
    [TestCase("100161616161", "old", "a snappy block", false)]
    [TestCase("808080042061", "old", "a snappy block", true)]
    [TestCase("818080042061", "old", "a snappy block", false)]
    public void A_compression_format_is_tried_if_the_header_or_the_file_name_matches(string hex, string file, string name, bool isTried) =>
        Assert.That(BareStreams.Of(Convert.FromHexString(hex), file).Exists(packing => packing.Name == name), Is.EqualTo(isTried));

    [Test]
    public void A_block_of_snappy_is_unpacked_whole_or_not_at_all([Values(20, 70_000)] int length)
    {
        var plain = Scans.Noise(length);
        var packed = Snappier.Snappy.CompressToArray(plain);

        Assert.That(BareStreams.UnpackSnappy(new MemoryStream(packed))!.ToArray().AsSpan().SequenceEqual(plain), Is.True);
        Assert.That(BareStreams.UnpackSnappy(new MemoryStream(packed[..^1])), Is.Null);
    }
}
