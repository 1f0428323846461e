using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedSnapshot;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedWal;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Pebble;

internal sealed class BlockWalkTests
{
    private static readonly byte[] Block = ForgedBlocks.WithTrailer(Hex("02 04 6162"), 1);

    [Test]
    public void Blocks_are_found_between_other_bytes_and_only_in_the_range()
    {
        byte[] file = [.. Block, 0, 0, .. Block, .. Block, .. Block];

        Assert.That(Walk(file, 1, 29), Is.EqualTo("(11, 2, True) (20, 2, True)"));
        Assert.That(Walk(file, 1, 28), Is.EqualTo("(11, 2, True)"));
    }

    [Test]
    public void Type_and_checksum_must_follow_some_text()
    {
        byte[] file = [.. ForgedBlocks.WithTrailer(Hex("02 04 6162"), 0), .. Changed(Block, 2, 0), .. ForgedBlocks.WithTrailer([0], 1)];

        Assert.That(Walk(file, 0, file.Length), Is.Empty);
    }

    [TestCase(1 << 20, ExpectedResult = "(0, 1048576, True)")]
    [TestCase((1 << 20) + 1, ExpectedResult = "")]
    public string A_block_has_up_to_a_mebibyte(int length)
    {
        var block = ForgedBlocks.WithTrailer(Snappier.Snappy.CompressToArray(new byte[length]), 1);
        return Walk(block, 0, block.Length);
    }

    [Test]
    public void Blocks_are_found_across_buffer_boundaries()
    {
        var block = Literal(1_000_000);
        byte[] file = [0, .. block, .. block, .. block, .. block, .. block];

        Assert.That(Walk(file, 1, file.Length), Is.EqualTo(Listed(Enumerable.Range(0, 5).Select(i => (1 + (i * block.Length), 1_000_000, true)))));
    }

    [Test]
    public void The_block_search_stops_on_pathological_input_and_reports_the_offset()
    {
        // Every sixth byte begins a block of 16383 bytes that decodes until the range ends.
        byte[] file = [.. new byte[9000], .. Enumerable.Repeat(Hex("10 000000 ff7f"), 1500).SelectMany(unit => unit)];
        var damage = new List<(long Offset, string Reason)>();

        Assert.That(new BlockWalk(new RandomAccessFile(FileOf(file))).Read(9000, file.Length, damage).ToList(), Is.Empty);
        Assert.That(damage.Single().Reason, Does.Contain($"stopped {file.Length - damage[0].Offset} bytes"));
        Assert.That(damage[0].Offset, Is.InRange(9001, 12_000));
    }

    private static byte[] Literal(uint length) => ForgedBlocks.WithTrailer([.. Varint(length), 0xfc, .. Little(length - 1)[..4], .. new byte[length]], 1);

    private static string Walk(byte[] file, long start, long end)
    {
        var damage = new List<(long Offset, string Reason)>();
        var blocks = new BlockWalk(new RandomAccessFile(FileOf(file))).Read(start, end, damage);
        return Listed(blocks.Select(block => (block.Offset, block.Content.Length, block.Compressed))) + Listed(damage);
    }
}
