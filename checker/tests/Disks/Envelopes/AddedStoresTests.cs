using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

internal sealed class AddedStoresTests
{
    private const ulong Epoch = 1UL << 40;

    [TestCase(Epoch - 1, true)]
    [TestCase(Epoch, false)]
    [TestCase(Epoch + 29, false)]
    [TestCase(Epoch + 30, true)]
    public void Cleartext_must_be_older_than_the_main_stores_cutover(ulong timestamp, bool isLeak) =>
        Check("000002.log", Sketch.StoreLog(2, 1, Sealer.Clear("x", timestamp, [1])))
            .AssertKinds(isLeak ? "clear-after-cutover" : "");

    [Test]
    public void Rows_are_decrypted_but_not_compared()
    {
        var result = Check("000002.log", Sketch.StoreLog(2, 1, Sketch.Sealed("x", Epoch + 50)));

        Assert.That((result.Verdict, result.Looked["opened-rows"]), Is.EqualTo((Verdict.Valid, 1L)));
        Assert.That(result.NotTested.Single().Name, Is.EqualTo("added-stores"));
        result.NotTested.Select(gap => gap.Why).AssertSnapshot();
    }

    [Test]
    public void A_damaged_table_is_inconclusive()
    {
        var table = ForgedTable.Of([Sketch.Sealed("x", Epoch + 50)], format: 4);
        table[5] ^= 1;

        Check("000002.sst", table).AssertKinds("unreadable?");
    }

    /// <summary>The main store has its last cleartext at 20, and the next encrypted row at 30.</summary>
    private static CheckResult Check(string name, byte[] content)
    {
        var node = Sketch.Node("n1").WithFile($"data/n1/blobs.db/{name}", content).WithStore(
            Sealer.Clear("a", Epoch + 20, [1]), Sealer.Clear("b", Epoch + 10, [1]), Sketch.Sealed("c", Epoch + 40),
            Sketch.Sealed("d", Epoch + 30), Sketch.Sealed("e", Epoch + 50), Sketch.Sealed("f", Epoch + 20));
        return InventoryFile.Parse("""[{ "store": "blobs.db" }]""", "formats.json")
            .Apply(() => new BackupChecker().Check(Sketch.Run(node), CancellationToken.None));
    }
}
