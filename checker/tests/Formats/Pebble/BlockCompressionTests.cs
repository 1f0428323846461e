using System.IO.Compression;
using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Pebble;

internal sealed class BlockCompressionTests
{
    [TestCase(0, 1)]
    [TestCase(1, 0)]
    [TestCase(-1, 0)]
    public void A_zstd_block_is_read_if_it_has_the_length_that_it_claims(int error, int rows)
    {
        var block = ForgedBlocks.Entries(("key\u0001\0\0\0\0\0\0\0", RawBytes.Filled(90)));
        var packed = new MemoryStream();
        using (var zstd = new ZstandardStream(packed, CompressionMode.Compress, leaveOpen: true))
            zstd.Write(block);
        var forged = new ForgedBlocks();

        using var table = new TableFile(RawBytes.FileOf(forged.Finish(forged.Add([(byte)(block.Length + error), .. packed.ToArray()], 7))));

        Assert.That(table.Operations().Count(row => row.Value.Length == 90), Is.EqualTo(rows));
        Assert.That(table.Damage, Has.Count.EqualTo(1 - rows));
    }
}
