using Elastickv.Jepsen.Checker.Disks.Replicas;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Replicas;

internal sealed class LogComparisonTests
{
    [TestCase(2UL, 2, 5UL, null)]
    [TestCase(2UL, 3, 5UL, "has different contents on each")]
    [TestCase(3UL, 2, 5UL, "has term 3 on one and term 2 on the other")]
    [TestCase(3UL, 3, 4UL, null)]
    public void Committed_entries_must_match_across_nodes(ulong term, byte payload, ulong commit, string? what)
    {
        var notes = new AuditNotes();

        LogComparison.Judge(Sketch.Run(Sketch.Node("n2", Sketch.Entry(5, [2])), Sketch.Node("n1", Sketch.Entry(5, [payload], term)).CommittedTo(commit)), notes);

        Assert.That(notes.Said().SingleOrDefault(), Is.EqualTo(what is null ? null : $"log-differs: entry 5 is committed on n1 and on n2, but it {what}"));
        Assert.That(notes.Result().Findings.Select(Sketch.Whereabouts), Is.All.EqualTo($"n1 final {Sketch.Wal}"));
        Assert.That(notes.Counted("log-entries-compared"), Is.EqualTo(commit == 5 ? 1 : 0));
    }
}
