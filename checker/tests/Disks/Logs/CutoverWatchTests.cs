using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Logs;

public sealed class CutoverWatchTests
{
    [Test]
    public void A_cutover_that_the_log_holds_counts_before_it_is_committed() =>
        Assert.That(Watch([.. Sketch.Empty(199, 199), Sketch.Enable(200, 2), .. Sketch.Empty(201, 202)]), Is.EqualTo("--AA"));

    [Test]
    public void What_follows_another_entry_in_its_place_was_left_behind() => Assert.That(Watch(Sketch.Empty(199, 202)), Is.EqualTo("--LL"));

    [Test]
    public void What_is_committed_in_its_place_is_taken_for_it() => Assert.That(Watch(Sketch.Empty(200, 201), commit: 200), Is.EqualTo("-A"));

    [TestCase(199UL, "-LL")]
    [TestCase(200UL, "-LA")]
    public void A_snapshot_brings_the_cutover_if_it_reaches_it(ulong index, string expected) =>
        Assert.That(Watch([.. Sketch.Empty(200, 201), new ForgedEntry(3, index, []) { IsSnapshot = true }, new ForgedEntry(3, 202, [])]), Is.EqualTo(expected));

    [Test]
    public void A_log_that_begins_above_it_had_it_unless_the_entry_was_lost() =>
        Assert.That(Watch([.. Sketch.Empty(210, 211), new ForgedEntry(3, 211, [])]), Is.EqualTo("ALA"));

    /// <summary>A letter for each entry: above the cutover, left behind, or neither.</summary>
    private static string Watch(ForgedEntry[] entries, ulong commit = 0)
    {
        var run = Sketch.Run(Sketch.Node("n1", entries).CommittedTo(commit));
        using var keys = new DiskKeys(run);
        var (above, behind) = (new CutoverWatch(keys, CommittedLog.Of(run)), new CutoverWatch(keys, CommittedLog.Of(run)));
        var log = new WalLog(run.Disks[0]);
        return string.Concat(log.Entries().Select(entry => (above.IsAbove(log, entry), behind.IsLeftBehind(log, entry)) switch
        {
            (true, false) => 'A',
            (false, true) => 'L',
            (false, false) => '-',
            _ => '?',
        }));
    }
}
