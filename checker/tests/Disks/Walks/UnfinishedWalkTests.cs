using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Walks;

internal sealed class UnfinishedWalkTests
{
    [Test]
    public void A_walk_is_incomplete_if_any_table_cannot_be_read([Values("000004", "000005", "none")] string failing)
    {
        var table = ForgedTable.Of([Sealer.Clear("a", 1, [1])]);
        var disk = new Disk("n1").With("data/fsm.db/000004.sst", table).With("data/fsm.db/000005.sst", table);

        var isComplete = DiskWalk.Rows(disk.Image, new AuditNotes(), source =>
        {
            if (source.File.Name == $"{failing}.sst")
                throw new IOException("gone");
        });

        Assert.That(isComplete, Is.EqualTo(failing == "none"));
    }
}
