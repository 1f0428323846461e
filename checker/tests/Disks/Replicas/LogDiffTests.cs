using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Replicas;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Replicas;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class LogDiffTests
{
    private readonly AuditNotes _notes = new();
    private readonly HashSet<UInt128> _told = [];

    [Test]
    public void A_row_holds_what_its_entry_writes([Values(null, 1, 2)] int? logged, [Values(null, 1)] int? held)
    {
        Judge([Sketch.Put(2, "a", logged is null ? null : [(byte)logged])], 2, held is null ? Sealer.Tombstone("a", Sketch.Version(2)) : Row("a", 2));

        string[] found = [$"log-not-applied: n1, at index 2, holds a different value for version {Sketch.Version(2)} of a than log entry 2 writes"];
        Assert.That(_notes.Said(), Is.EqualTo(logged == held ? [] : found));
        Assert.That(_notes.Counted("rows-compared-with-log"), Is.EqualTo(1));
    }

    [TestCase(2, 0)]
    [TestCase(3, 1)]
    public void After_a_gap_in_the_log_a_command_may_have_been_given_a_later_version(byte later, int findings)
    {
        byte[] command = [.. ForgedWal.Field(1, "SET"u8), .. ForgedWal.Field(1, "a"u8), .. ForgedWal.Field(1, [2])];
        var entry = Sketch.Entry(50, [0, .. ForgedWal.Field(1, Sketch.Version(50)), .. ForgedWal.Field(2, command)]);

        Judge([entry], 50, Row("!redis|str|a", 50), Sealer.Clear("!redis|str|a", Sketch.Version(50) + 1, [0xFF, 1, 0, later]));

        Assert.That(_notes.Said(), Has.Length.EqualTo(findings));
    }

    [Test]
    public void An_entry_must_be_applied_atomically_except_for_its_fences()
    {
        Judge([Sketch.Put(2, "a", [1], ("b", [1]), ("fence", []))], 2, Row("a", 2));

        Assert.That(_notes.Said(), Is.EqualTo(
            [$"log-not-applied: n1, at index 2, is missing version {Sketch.Version(2)} of b, which log entry 2 writes, although it holds other rows of that entry"]));
        Assert.That(_notes.Result().Findings[0].Whereabouts(), Is.EqualTo("n1 final store b"));
    }

    [TestCase(1UL, 0UL)]
    [TestCase(2UL, 1UL << 62)]
    public void Missing_rows_are_not_reported_if_the_store_lags_or_drops_old_versions(ulong index, ulong retained)
    {
        Judge([Sketch.Put(2, "a", [1], ("b", [1]))], index, Row("a", 2), Sketch.Meta("min_retained_ts", retained));

        Assert.That(_notes.Said(), Is.Empty);
    }

    [Test]
    public void A_missing_deletion_is_reported_only_if_it_should_hide_a_value([Values] bool hides)
    {
        Judge([Sketch.Put(2, "a", null, ("b", [1]))], 3, Row("b", 2), Row("a", 3), hides ? Row("a", 1) : Sealer.Tombstone("a", Sketch.Version(1)));

        Assert.That(_notes.Said(), Has.Length.EqualTo(hides ? 1 : 0));
    }

    [Test]
    public void Entries_that_left_no_rows_are_inconclusive()
    {
        Judge([Sketch.Put(2, "a", [1]), Sketch.Put(3, "fence", []), Sketch.Put(4, "gone", null), Sketch.Put(5, "b", [1], ("c", [1])), Sketch.Put(6, "later", [1])], 5);

        Assert.That(
            _notes.Said().Single(),
            Does.Contain("part-missing?").And.Contain("n1").And.Contain("index 5").And.Contain("2 log entries").And.Contain("entry 2"));
        Assert.That(_notes.Result().Findings[0].Whereabouts(), Is.EqualTo("n1 final store a"));
    }

    [Test]
    public void Rows_already_reported_as_replica_differences_are_skipped()
    {
        _told.UnionWith([RowDigest.Of(Row("b", 2).Key), RowDigest.Of(Row("c", 2).Key)]);

        Judge([Sketch.Put(2, "a", [1], ("b", [2]), ("c", [1]))], 2, Row("a", 2), Row("b", 2));

        Assert.That(_notes.Said(), Is.Empty);
    }

    [Test]
    public void An_entry_whose_only_row_was_already_reported_is_skipped()
    {
        _told.Add(RowDigest.Of(Row("a", 2).Key));

        Judge([Sketch.Put(2, "a", [1])], 2, Row("a", 2));

        Assert.That(_notes.Said(), Is.Empty);
    }

    /// <summary>Snappy of one byte; what does not unpack is told by the checker of envelopes.</summary>
    [TestCase("010001", 0)]
    [TestCase("010002", 1)]
    [TestCase("09", 0)]
    public void A_compressed_row_is_compared_unpacked(string packed, int findings)
    {
        Judge([Sketch.Put(2, "a", [1])], 2, Sketch.Compressed("a", Sketch.Version(2), Convert.FromHexString(packed)));

        Assert.That(_notes.Said(), Has.Length.EqualTo(findings));
    }

    private static ForgedRow Row(string key, ulong index) => Sealer.Clear(key, Sketch.Version(index), [1]);

    private void Judge(ForgedEntry[] log, ulong index, params ForgedRow[] rows)
    {
        var run = Sketch.Run(Sketch.Node("n1", log));
        using var keys = new DiskKeys(run);
        var committed = CommittedLog.Of(run);
        new LogDiff(LogWrites.Of(run, keys, committed, LoggedVersions.Of(run, keys, committed)), keys.Ring, _told, _notes).Judge(Sketch.State("n1", index, rows));
    }
}
