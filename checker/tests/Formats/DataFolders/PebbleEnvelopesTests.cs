using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Formats.DataFolders;

internal sealed class PebbleEnvelopesTests
{
    [Test]
    public void A_damaged_tag_passes_the_checksums_of_a_real_log_and_table_and_fails_to_open([Values] bool isTable)
    {
        var file = isTable
            ? RawBytes.FileOf(RealNode.Read("tables.sst.gz"), "fsm.db/000033.sst")
            : Captured.Image("rotated").Files.Single(file => file.Name == "000004.log");
        var bytes = Captured.Bytes(file);
        foreach (var offset in PebbleEnvelopes.TagOffsets(file))
            bytes[offset] ^= 1;

        PebbleEnvelopes.RepairChecksums(file, bytes);

        var disk = new Disk("n1")
            .With(file.Path, bytes)
            .With("encryption/keys.json", RealNode.Read(isTable ? "tables-keys.json.gz" : "keys.json"));
        var result = new EnvelopeChecker().Check(
            TestRun.Of([disk.Image], [], [], RealNode.Read(isTable ? "tables-kek" : "kek")),
            CancellationToken.None);
        Assert.That(result.Findings.Select(found => found.Kind), Is.Not.Empty.And.All.EqualTo("envelope-broken"));
        Assert.That(result.Findings[0].Variant, Is.EqualTo("changed"));
        Assert.That(
            result.Looked["sealed-rows"] - result.Looked.GetValueOrDefault("opened-rows"),
            Is.EqualTo(PebbleEnvelopes.TagOffsets(file).Count));
    }
}
