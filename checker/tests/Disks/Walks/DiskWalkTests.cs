using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Walks;

internal sealed class DiskWalkTests
{
    [TestCase(Sketch.Wal, "wal")]
    [TestCase(Sketch.Store, Sketch.Store)]
    [TestCase("data/n1/fsm.db/store.db", "fsm.db")]
    public void A_file_that_cannot_be_opened_is_inconclusive(string path, string named)
    {
        var image = new DiskImage("n1", "final", [new DiskFile(path, 4096, () => throw new IOException("gone"))]);
        var notes = new AuditNotes();

        DiskWalk.Rows(image, notes, source => notes.Count("rows", source.Read().Count()));
        DiskWalk.Entries(image, notes, _ => notes.Count("entries"));

        Assert.That(notes.Said(), Is.EqualTo([$"unreadable? {named} of n1 cannot be read: gone"]));
        Assert.That(notes.Result().Findings[0].Whereabouts(), Is.EqualTo($"n1 final {named}"));
    }

    [Test]
    public void A_log_record_without_an_entry_is_inconclusive()
    {
        var notes = new AuditNotes();

        DiskWalk.Entries(new Disk("n1").With(Sketch.Wal, new ForgedWal().Entry(2, 0, []).ToArray()).Image, notes, _ => { });

        Assert.That(notes.Said(), Is.EqualTo([$"unreadable? {Sketch.Wal} of n1 cannot be read at offset {new ForgedWal().Length}: a record holds no entry"]));
    }
}
