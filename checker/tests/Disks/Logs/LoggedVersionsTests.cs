using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Logs;

internal sealed class LoggedVersionsTests
{
    [TestCase(2UL, 4UL, true)]
    [TestCase(2UL, 2UL, true)]
    [TestCase(3UL, 4UL, true)]
    [TestCase(1UL, 4UL, false)]
    [TestCase(1UL, 2UL, false)]
    [TestCase(5UL, 5UL, false)]
    [TestCase(4UL, 6UL, false)]
    [TestCase(6UL, 5UL, true)]
    public void HasAll_is_true_only_if_no_entry_in_the_range_is_missing(ulong first, ulong last, bool isThere) =>
        Assert.That(Of(Sketch.Node("n1", [.. Sketch.Empty(2, 4), .. Sketch.Empty(6, 7)])).HasAll(first, last), Is.EqualTo(isThere));

    [TestCase("", true)]
    [TestCase("00FF", false)]
    [TestCase("01FF", false)]
    [TestCase("02", true)]
    [TestCase("05", true)]
    [TestCase("050106", false)]
    public void An_entry_counts_as_present_only_if_it_can_be_decoded(string payload, bool counts) =>
        Assert.That(Of(Sketch.Node("n1", Sketch.Entry(2, Convert.FromHexString(payload)))).HasAll(2, 2), Is.EqualTo(counts));

    [Test]
    public void An_entry_that_cannot_be_decrypted_counts_as_missing() => Assert.That(Of(Sketch.Node("n1", new ForgedEntry(2, 201, Sealer.Proposal(1, [2])))).HasAll(201, 201), Is.False);

    [Test]
    public void Uncommitted_entries_count_only_above_the_last_committed_index()
    {
        var log = Of(Sketch.Node("n1", Sketch.Empty(5, 6)).CommittedTo(5), Sketch.Node("n2", Sketch.Empty(4, 4)).CommittedTo(0));

        Assert.That((log.HasAll(5, 6), log.HasAll(4, 4)), Is.EqualTo((true, false)));
    }

    [TestCase("a", 2UL, true)]
    [TestCase("a", 3UL, false)]
    [TestCase("lost", 3UL, false)]
    [TestCase("!txn|lock", 9UL, true)]
    public void A_transaction_may_write_its_own_rows_and_transaction_metadata(string key, ulong index, bool mayHave)
    {
        var log = Of(Sketch.Node("n1", Sketch.Put(2, "a", [1]), Sketch.Put(3, "lost", [1]), new ForgedEntry(3, 3, [])));

        Assert.That((log.MayHaveWritten(Sealer.Clear(key, Sketch.Version(index), []).Stored()), log.NeedsBeginning), Is.EqualTo((mayHave, false)));
    }

    [TestCase(-1, false)]
    [TestCase(0, true)]
    [TestCase(2, true)]
    [TestCase(3, false)]
    public void The_version_of_a_command_may_rise_by_one_for_each_request(int risen, bool mayHave)
    {
        byte[] command = [0, .. ForgedWal.Field(1, Sketch.Version(2)), .. ForgedWal.Field(2, ForgedWal.Field(1, "INCR"u8))];
        ForgedEntry[] entries = [Sketch.Entry(2, command), Sketch.Entry(3, command)];

        var log = Of(Sketch.Node("n1", entries), Sketch.Node("n2", entries));

        Assert.That((log.MayHaveWritten(Sealer.Clear("any", (ulong)((long)Sketch.Version(2) + risen), []).Stored()), log.NeedsBeginning), Is.EqualTo((mayHave, true)));
    }

    [Test]
    public void The_version_of_a_command_may_rise_above_a_transaction_that_overtook_it()
    {
        byte[] command = [0, .. ForgedWal.Field(1, Sketch.Version(2) - 100)];

        var log = Of(Sketch.Node("n1", Sketch.Put(2, "a", [1]), Sketch.Entry(3, command)));

        Assert.That(log.MayHaveWritten(Sealer.Clear("any", Sketch.Version(2) + 1, []).Stored()), Is.True);
    }

    [Test]
    public void An_entry_without_framing_counts_as_missing() => Assert.That(Of(Sketch.Node("n1", new ForgedEntry(2, 2, [0]))).HasAll(2, 2), Is.False);

    private static LoggedVersions Of(params ForgedNode[] nodes)
    {
        var run = Sketch.Run(nodes);
        using var keys = new DiskKeys(run);
        return LoggedVersions.Of(run, keys, CommittedLog.Of(run));
    }
}
