using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.States;

internal sealed class PebbleStateTests
{
    [Test]
    public void A_deletion_takes_a_row_away()
    {
        var log = new ForgedPebbleLog(4).Batch(1, ([1], [1]), ([2], [2])).Batch(3, [new PebbleOperation(PebbleOperationKind.Delete, new byte[] { 1 }, default, 3, 0)]);

        Assert.That(PebbleState.Of(new Disk("n1").With(Sketch.Store, log.ToArray()).Image, new AuditNotes())!.Single().Key.Span[0], Is.EqualTo(2));
    }

    [Test]
    public void A_store_with_damaged_tables_yields_no_state([Values(1, 2)] int tables)
    {
        var table = ForgedTable.Of([Sketch.Applied(8)]);
        table[5] ^= 1;
        var node = Sketch.Node("n1").WithStore(Sketch.Applied(9));
        for (var number = 1; number <= tables; number++)
            node.WithFile($"data/n1/fsm.db/00000{number}.sst", table);
        var notes = new AuditNotes();

        Assert.That(PebbleState.Of(node.Image("final"), notes), Is.Null);
        Assert.That(notes.Said(), Has.Some.StartsWith("unreadable? data/n1/fsm.db/000001.sst of n1 cannot be read at offset 0"));
    }

    [Test]
    public void A_store_with_an_unreadable_file_yields_no_state([Values("000005.log", "000005.sst")] string name, [Values] bool isFirst)
    {
        var image = new Disk("n1").With(Sketch.Store, Sketch.StoreLog(4, 1, Sketch.Applied(9))).Image;
        var file = new DiskFile($"data/n1/fsm.db/{name}", 4096, () => throw new IOException());

        Assert.That(PebbleState.Of(image with { Files = image.Files.Insert(isFirst ? 0 : 1, file) }, new AuditNotes()), Is.Null);
    }
}
