using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Logs;

internal sealed class LogStretchesTests
{
    [TestCase(3UL, 8UL, true)]
    [TestCase(2UL, 8UL, false)]
    [TestCase(3UL, 9UL, false)]
    [TestCase(8UL, 8UL, true)]
    [TestCase(9UL, 9UL, false)]
    [TestCase(21UL, 22UL, true)]
    public void Log_ranges_are_merged_across_nodes_but_not_across_an_installed_snapshot(ulong first, ulong last, bool isHeld)
    {
        var run = Sketch.Run(
            Sketch.Node("n1", [.. Sketch.Empty(6, 8), new ForgedEntry(2, 20, []) { IsSnapshot = true }, .. Sketch.Empty(21, 22)]), Sketch.Node("n2", Sketch.Empty(3, 5)));
        var stretches = new RetainedLogRanges();
        foreach (var image in run.Disks)
        {
            stretches.BeginLog();
            DiskWalk.Entries(image, new AuditNotes(), stretches.Take);
        }

        Assert.That((stretches.Hold(first, last), stretches.Last), Is.EqualTo((isHeld, 22UL)));
    }

    [Test]
    public void An_overwritten_entry_does_not_shorten_a_log_range()
    {
        var stretches = new RetainedLogRanges();

        DiskWalk.Entries(Sketch.Node("n1", [.. Sketch.Empty(3, 8), new ForgedEntry(3, 5, [])]).Image("final"), new AuditNotes(), stretches.Take);

        Assert.That(stretches.Last, Is.EqualTo(8));
    }
}
