using Elastickv.Jepsen.Checker.Disks.Nonces;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Nonces;

internal sealed class NonceUseTests
{
    [Test]
    public void A_row_is_found_again_by_its_place_and_its_tag()
    {
        const string Table = "data/n1/fsm.db/000007.sst";
        var image = Sketch.Node("n1").WithFile(Table, ForgedTable.Of([Sketch.Applied(9), Sealer.Clear("a", 5, []), Sketch.Sealed("b", 5), Sketch.Sealed("c", 6)])).Image("final");
        var row = RowSources.Of(image).Single().Read().Last();

        var use = new NonceUse(NonceLedger.Tag(new Envelope(row.Body)), image, Table, row.Offset);

        Assert.That(use.Row()?.CommitTimestamp, Is.EqualTo(6));
        Assert.That((use with { Offset = row.Offset + 1 }).Row(), Is.Null);
        Assert.That(use.Entry(), Is.Null);
    }
}
