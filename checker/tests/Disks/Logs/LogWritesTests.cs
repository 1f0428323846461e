using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Logs;

internal sealed class LogWritesTests
{
    private const ulong Now = 1UL << 50;

    [Test]
    public void Entries_with_one_timestamp_are_told_apart_by_their_keys()
    {
        var writes = Of(Put(2, "a", Now), Put(3, "b", Now), Put(4, "b", Now));

        Assert.That(writes.IndexOf(Row(Now)), Is.EqualTo(2));
        Assert.That(writes.IndexesOf(Row(Now, "b")), Is.EqualTo((3UL, 4UL)));
        Assert.That(writes.IndexOf(Row(Now, "b")), Is.Null);
        Assert.That(writes.IndexesOf(Row(Now, "c")), Is.Null);
    }

    [TestCase(2UL, ExpectedResult = 2UL)]
    [TestCase(3UL, ExpectedResult = 3UL)]
    [TestCase(9UL, ExpectedResult = 2UL)]
    public ulong An_entry_is_committed_if_a_node_that_holds_it_has_applied_it(ulong applied)
    {
        var node = Sketch.Node("n1", [.. Sketch.Empty(2, 4)]).CommittedTo(2).WithStore([Sketch.Applied(applied)]);

        return CommittedLog.Of(Sketch.Run(node)).Last;
    }

    [Test]
    public void An_uncommitted_version_has_no_index() =>
        Assert.That(Of(Put(401, "a", Now)).IndexOf(Row(Now)), Is.Null);

    /// <summary>The second command is raised to the next version.</summary>
    [TestCase(1UL, null)]
    [TestCase(2UL, 4UL)]
    public void A_command_keeps_its_version_only_if_that_is_above_all_before_it(ulong later, ulong? index)
    {
        var writes = Of(Command(2, Now), Command(3, Now), Command(4, Now + later));

        Assert.That((writes.IndexOf(Row(Now)), writes.IndexOf(Row(Now + later))), Is.EqualTo((2UL, index)));
    }

    /// <summary>A request begins one tick before it commits.</summary>
    [TestCase(Now + 1, new ulong[] { 2, 3, 3 })]
    [TestCase(Now - 1, new ulong[] { 2 })]
    public void A_request_may_be_refused_if_one_of_its_keys_changed_since_it_began(ulong commit, ulong[] indexes) =>
        Assert.That(
            Of(Put(2, "a", Now), Sketch.Entry(3, ForgedRequest.Of("a", commit, [2], ("b", [2])))).Rows.Values
                .Where(row => !row.MayBeRefused)
                .Select(row => row.Index),
            Is.EquivalentTo(indexes));

    [Test]
    public void A_row_is_certain_unless_it_is_tried_again_or_the_log_before_it_has_a_gap() =>
        Assert.That(Of(Put(2, "a", Now), Put(3, "a", Now + 1), Put(5, "b", Now + 2)).Rows.Values.Select(row => row.IsCertain), Is.EqualTo([true, false, false]));

    [Test]
    public void The_store_supplies_indexes_missing_from_the_log_and_rows_are_kept_only_on_request()
    {
        var (row, applied) = (Sealer.Clear("a", 7, []), Sketch.Applied(9));
        var store = new ForgedPebbleLog(4).Batch(1, (row.Key, row.Value), (applied.Key, applied.Value));
        var run = Sketch.Run(Sketch.Node("n1", Put(10, "b", Now)).WithFile(Sketch.Store, store.ToArray()));
        using var keys = new DiskKeys(run);

        var writes = LogWrites.Of(run, keys, CommittedLog.Of(run), versions: null);

        Assert.That(
            (writes.IndexOf(Row(7)), writes.IndexOf(Row(Now, "b")), writes.Rows.Count), Is.EqualTo((9UL, 10UL, 0)));
    }

    private static StoredRow Row(ulong at, string key = "a") => new(Sealer.RowKey(key, at), new byte[9], 0);

    private static ForgedEntry Put(ulong index, string key, ulong commit) => Sketch.Entry(index, ForgedRequest.Of(key, commit, [1]));

    private static ForgedEntry Command(ulong index, ulong time) => Sketch.Entry(index, [0, .. ForgedWal.Field(1, time), .. ForgedWal.Field(2, ForgedWal.Field(1, "INCR"u8))]);

    private static LogWrites Of(params ForgedEntry[] entries)
    {
        var run = Sketch.Run(Sketch.Node("n1", entries));
        using var keys = new DiskKeys(run);
        var committed = CommittedLog.Of(run);
        return LogWrites.Of(run, keys, committed, LoggedVersions.Of(run, keys, committed));
    }
}
