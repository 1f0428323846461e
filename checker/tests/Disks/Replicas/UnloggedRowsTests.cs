using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Replicas;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Replicas;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class UnloggedRowsTests
{
    private readonly AuditNotes _notes = new();

    [Test]
    public void With_a_complete_log_every_version_must_have_an_entry()
    {
        Judge(logFrom: 2, Sketch.State("n1", 9, Row("a"), Row("told"), Sketch.Applied(9)));

        Assert.That(_notes.Said(), Is.EqualTo([Told("its beginning")]));
        Assert.That((_notes.Result().Findings[0].Whereabouts(), _notes.Counted("states-explained-by-log")), Is.EqualTo(("n1 final store a", 1L)));
    }

    [TestCase("n1", 4UL, false)]
    [TestCase("n1", 5UL, true)]
    [TestCase("n1", 9UL, true)]
    [TestCase("n1", 10UL, false)]
    [TestCase("n2", 5UL, false)]
    public void With_a_log_from_a_local_snapshot_every_newer_version_must_have_an_entry(string node, ulong index, bool isFound)
    {
        Judge(logFrom: 6, Snapshot(node, index, Row("old")), Sketch.State("n1", 9, Row("a"), Row("old")));

        Assert.That(_notes.Said().SingleOrDefault(), Is.EqualTo(isFound ? Told($"the snapshot at index {index}") : null));
        Assert.That(_notes.Counted("states-explained-by-log"), Is.EqualTo(isFound ? 1 : 0));
    }

    [Test]
    public void The_nearest_snapshot_is_taken()
    {
        Judge(logFrom: 6, Snapshot("n1", 5), Snapshot("n1", 7), Snapshot("n1", 9, Row("a")));

        Assert.That(_notes.Said(), Is.EqualTo([Told("the snapshot at index 7")]));
    }

    private static string Told(string since) =>
        $"row-not-logged: n1, at index 9, holds version 5 of a, which no log entry writes, although the log is complete since {since}";

    private static ForgedRow Row(string key) => Sealer.Clear(key, 5, [1]);

    private static ReplicaState Snapshot(string node, ulong index, params ForgedRow[] rows) => Sketch.State(node, index, rows) with { IsSnapshot = true };

    private void Judge(int logFrom, params ReplicaState[] states)
    {
        var run = Sketch.Run(Sketch.Node("n1", Sketch.Empty(logFrom, 10)));
        using var keys = new DiskKeys(run);
        new UnloggedRows(LoggedVersions.Of(run, keys, CommittedLog.Of(run)), [RowDigest.Of(Row("told").Key)], _notes).Judge(states, CancellationToken.None);
    }
}
