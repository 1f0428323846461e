using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Replicas;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Replicas;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class ReplicaDiffTests
{
    private readonly AuditNotes _notes = new();

    [Test]
    public void Each_difference_is_named()
    {
        Compare(
            Sketch.State("n1", 9, Row("a", 5), Row("b", 5), Row("c", 5), Row("d", 5)),
            Sketch.State("n2", 9, Sealer.Tombstone("a", 5), Sealer.Clear("b", 5, [1], expireAt: 8), Sealer.Clear("c", 5, [2]), Row("e", 5), new ForgedRow([.. "f"u8], [])));

        Assert.That(_notes.Said(), Is.EqualTo(
        [
            "replica-differs: the row of a, version 5, is deleted on one of n1 and n2 at index 9",
            "replica-differs: the row of b, version 5, expires at 0 on one and at 8 on the other of n1 and n2 at index 9",
            "replica-differs: the row of c, version 5, holds different values on the disks of n1 and n2 at index 9",
            "replica-differs: the row of d, version 5, is on n1, but not on n2 at index 9",
            "replica-differs: the row of e, version 5, is on n2, but not on n1 at index 9",
            "replica-differs: the row of f is on n2, but not on n1 at index 9",
        ]));
        Assert.That(_notes.Result().Findings[4].Whereabouts(), Is.EqualTo("n2 final store e"));
    }

    [Test]
    public void At_different_indexes_only_versions_that_both_retain_and_applied_are_required([Range(4, 8)] int version, [Values] bool isSwapped)
    {
        var ahead = Sketch.State("n1", 10, Row("a", (ulong)version), Sketch.Writer(1, "n1"), Sketch.Meta("last_commit_ts", 9));
        var behind = Sketch.State("n2", 9, Sketch.Meta("min_retained_ts", 5), Sketch.Meta("last_commit_ts", 7));

        Compare(isSwapped ? behind : ahead, isSwapped ? ahead : behind);

        string[] missed = [$"replica-differs? the row of a, version {version}, is on n1, but not on n2 at indexes {(isSwapped ? "9 and 10" : "10 and 9")}"];
        Assert.That(_notes.Said(), Is.EqualTo(version is > 5 and <= 7 ? missed : []));
    }

    /// <summary>Entry 10 commits the key a late. Entry 11 is empty, and 12 is in no log.</summary>
    [TestCase("a", 9UL, 10UL, ExpectedResult = false)]
    [TestCase("a", 10UL, 9UL, ExpectedResult = false)]
    [TestCase("a", 10UL, 11UL, ExpectedResult = true)]
    [TestCase("b", 9UL, 10UL, ExpectedResult = true)]
    [TestCase("!txn|lock|b", 9UL, 10UL, ExpectedResult = false)]
    [TestCase("!txn|lock|b", 10UL, 11UL, ExpectedResult = true)]
    [TestCase("!txn|lock|b", 11UL, 12UL, ExpectedResult = false)]
    public bool At_different_indexes_only_rows_that_no_entry_between_can_touch_are_compared(
        string key, ulong one, ulong other)
    {
        var run = Sketch.Run(Sketch.Node("n1", [Sketch.Put(10, "a", [1]), .. Sketch.Empty(11, 11)]));
        var last = Sketch.Meta("last_commit_ts", 9);
        using var keys = new DiskKeys(run);
        var diff = new ReplicaDiff(
            Sketch.State("n1", one, Row(key, 5), last),
            Sketch.State("n2", other, last),
            keys.Ring,
            new Origins(keys, WrittenValues.In(run)),
            _notes)
        {
            Between = new EntriesBetween(run, keys, CommittedLog.Of(run), one, other),
        };

        diff.Run();

        return diff.Different.Count > 0;
    }

    /// <summary>Entry 10 is a write. Entry 11 is in no log, so it may be a registration.</summary>
    [TestCase(10UL, ExpectedResult = false)]
    [TestCase(11UL, ExpectedResult = true)]
    public bool A_replica_that_is_behind_may_lack_a_registration(ulong ahead)
    {
        var run = Sketch.Run(Sketch.Node("n1", [Sketch.Put(10, "a", [1])]));
        using var keys = new DiskKeys(run);

        return new EntriesBetween(run, keys, CommittedLog.Of(run), 9, ahead)
            .MayTouch(Sketch.State("n1", ahead, Sketch.Writer(1, "n1")).Read().Single());
    }

    [Test]
    public void Rows_are_compared_decrypted_and_decryption_failures_are_counted()
    {
        static ForgedRow Broken(string key) => new(Sealer.RowKey(key, 5), Sketch.Sealed("other", 5).Value);

        Compare(Sketch.State("n1", 9, Row("a", 5), Row("b", 5), Broken("c")), Sketch.State("n2", 9, Sketch.Sealed("a", 5), Broken("b"), Broken("c")));

        Assert.That(_notes.Said(), Is.Empty);
        Assert.That((_notes.Counted("rows-compared"), _notes.Counted("rows-not-opened")), Is.EqualTo((3L, 1L)));
    }

    [Test]
    public void The_writes_of_both_values_are_named()
    {
        static Canary Written(byte value) => new(Phase.Phase0, "k", new[] { value }, Acked: true) { Operation = value };
        static ReplicaState Holding(byte value) => Sketch.State($"n{value}", 9, Sealer.Clear("!redis|str|k", 5, Sealer.StringBody([value])));
        using var keys = Sketch.Keys();

        new ReplicaDiff(Holding(1), Holding(2), keys.Ring, new Origins(keys, WrittenValues.In(Sketch.Run() with { Canaries = [Written(1), Written(2)] })), _notes).Run();

        Assert.That(_notes.Result().Findings.Single().Operations, Is.EqualTo([1L, 2L]));
    }

    private static ForgedRow Row(string key, ulong version) => Sealer.Clear(key, version, [1]);

    private void Compare(ReplicaState one, ReplicaState other)
    {
        using var keys = Sketch.Keys();
        new ReplicaDiff(one, other, keys.Ring, new Origins(keys, WrittenValues.In(Sketch.Run())), _notes).Run();
    }
}
