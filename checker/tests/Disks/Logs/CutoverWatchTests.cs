using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Logs;

internal sealed class CutoverWatchTests
{
    [Test]
    public void A_cutover_that_the_log_holds_counts_before_it_is_committed() =>
        Assert.That(Watch([.. Sketch.Empty(199, 199), Sketch.Enable(200, 2), .. Sketch.Empty(201, 202)]), Is.EqualTo("--AA"));

    [Test]
    public void Entries_after_a_different_entry_at_the_cutover_index_count_as_discarded() => Assert.That(Watch(Sketch.Empty(199, 202)), Is.EqualTo("--LL"));

    [Test]
    public void A_committed_entry_at_the_cutover_index_counts_as_the_cutover() => Assert.That(Watch(Sketch.Empty(200, 201), commit: 200), Is.EqualTo("-A"));

    [TestCase(199UL, "-LL")]
    [TestCase(200UL, "-LA")]
    public void A_snapshot_at_or_past_the_cutover_implies_the_cutover(ulong index, string expected) =>
        Assert.That(Watch([.. Sketch.Empty(200, 201), new ForgedEntry(3, index, []) { IsSnapshot = true }, new ForgedEntry(3, 202, [])]), Is.EqualTo(expected));

    [Test]
    public void A_log_starting_after_the_cutover_implies_it_except_for_discarded_entries() =>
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
