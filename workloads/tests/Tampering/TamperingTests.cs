using System.IO.Compression;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Workloads.Tampering;

namespace Elastickv.Jepsen.Workloads.Tests.Tampering;

/// <summary>Edits a disk of the real node, and reads it back with the checker, which verifies every checksum.</summary>
[TestFixture]
internal sealed class TamperingTests
{
    private TarImage _archive;
    private DiskImage _real;

    [OneTimeSetUp]
    public void Read()
    {
        using var packed = new GZipStream(
            typeof(TamperingTests).Assembly.GetManifestResourceStream("groups.tar.gz")!, CompressionMode.Decompress);
        using var tar = new MemoryStream();
        packed.CopyTo(tar);
        tar.Position = 0;
        _archive = TarImage.Read(tar);
        _real = _archive.Image("n1", "final", "n1");
    }

    [OneTimeTearDown]
    public void Close() => _archive.Dispose();

    [Test]
    public void An_entry_follows_the_last_one_in_a_real_log([Range(0, 8)] int length, [Values] bool isCommitted)
    {
        byte[] proposal = [.. Forgeries.CreateRegistration(1, "n2"), .. new byte[length]];
        var next = Decode(_real).Entries.Keys.Max() + 1;

        var twice = Decode(LogEdits.Append(LogEdits.Append(_real, proposal, isCommitted)!, proposal, isCommitted)!);

        Assert.That(twice.Entries.Keys.Max(), Is.EqualTo(next + 1));
        Assert.That(twice.Entries[next].Plain, Is.EqualTo(proposal));
    }

    [Test]
    public void A_row_replaces_the_one_in_a_real_store([Values] bool deletes)
    {
        var old = Decode(_real).Registry[0];
        var (key, value) = Forgeries.CreateRegistryRow(old.KeyId, old.FullNode, lastEpoch: 77);

        var rows = Decode(StoreEdits.Put(_real, [(key, deletes ? null : value)])!).Registry;

        Assert.That(
            rows.Where(row => (row.KeyId, row.Node) == (old.KeyId, old.Node)).Select(row => (int)row.LastSeen),
            Is.EqualTo(deletes ? [] : new[] { 77 }));
    }

    [Test]
    public void A_disk_of_another_layout_is_left_alone()
    {
        var empty = _real with { Files = [] };

        Assert.That((LogEdits.Append(empty, [1], isCommitted: true), StoreEdits.Put(empty, [])),
            Is.EqualTo(((DiskImage?)null, (DiskImage?)null)));
    }

    private static DecodedDisk Decode(DiskImage image)
    {
        using var ring = new KeyRing();
        return new(image, ring);
    }
}
