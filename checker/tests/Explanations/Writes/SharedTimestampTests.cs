using System.Text;
using Elastickv.Jepsen.Checker.Disks.Replicas;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

/// <summary>Log entries as elastickv writes them when several requests get one timestamp.</summary>
internal sealed class SharedTimestampTests
{
    [TestCase(1, ExpectedResult = "known")]
    [TestCase(9, ExpectedResult = "new")]
    public string The_version_of_a_skipped_write_must_hold_the_competing_value(byte held) =>
        Explain(Run([Batch(2, Put("w7", 5, 1), Put("w7", 5, 2))], Row("w7", 5, held)));

    [TestCase(6UL, ExpectedResult = "")]
    [TestCase(4UL, ExpectedResult = "new")]
    public string A_request_of_a_batch_may_be_missing_only_after_a_conflict(ulong rival) => Explain(Run(
        [Batch(2, Put("w10", rival, 1)), Batch(3, Put("w10", 5, 2), Put("w13", 5, 3))],
        Row("w10", rival, 1),
        Row("w13", 5, 3)));

    [TestCase("other", ExpectedResult = "known")]
    [TestCase("w7", ExpectedResult = "new")]
    public string An_unknown_opcode_invalidates_the_replay_only_for_rows_that_it_changed(string changed) => Explain(Run(
        [Sketch.Entry(2, [0x42, 1]), Batch(3, Put("w7", 5, 1), Put("w7", 5, 2))],
        Row(changed, 4, 9),
        Row("w7", 5, 1)));

    [TestCase("!txn|lock|l", "l", 5UL, 2UL, ExpectedResult = false)]
    [TestCase("!txn|int|l", "l", 5UL, 2UL, ExpectedResult = false)]
    [TestCase("!txn|cmt|l", "l", 5UL, 2UL, ExpectedResult = true)]
    [TestCase("l", "l", 5UL, 2UL, ExpectedResult = true)]
    [TestCase("!txn|lock|l", "m", 5UL, 2UL, ExpectedResult = true)]
    [TestCase("!txn|lock|l", "l", 6UL, 2UL, ExpectedResult = true)]
    [TestCase("!txn|lock|l", "l", 5UL, 3UL, ExpectedResult = true)]
    public bool A_changed_version_is_a_violation_unless_a_later_prepare_writes_it(
        string row, string locked, ulong start, ulong snapshot)
    {
        ForgedEntry[] log = [.. Sketch.Empty(2, 2), Batch(3, [.. ForgedWal.Field(2, 1), .. Put(locked, start, 1)])];
        var node = Node(log, Row(row, 5, 1))
            .WithSnapshot(snapshot, Sealer.Tombstone(row, Sketch.Version(5)), Sketch.Applied(snapshot));

        return new ReplicaChecker().Check(Sketch.Run(node), CancellationToken.None).Findings
            .Any(finding => finding.Kind == "snapshot-differs");
    }

    private static string Explain(RunRecord run)
    {
        var skipped = new DroppedWritesExplanation { Because = [DropReason.SameTimestamp] };
        return Explaining.Explain(run, new ExplainedIssue("K-1", "K-1", [skipped]), new ReplicaChecker()).Labels();
    }

    private static RunRecord Run(ForgedEntry[] log, params ForgedRow[] rows) => Sketch.Run(Node(log, rows));

    private static ForgedNode Node(ForgedEntry[] log, params ForgedRow[] rows) =>
        Sketch.Node("n1", log).CommittedTo(log[^1].Index).WithStore([.. rows, Sketch.Applied(log[^1].Index)]);

    private static ForgedRow Row(string key, ulong at, byte value) => Sealer.Clear(key, Sketch.Version(at), [value]);

    private static ForgedEntry Batch(ulong index, params byte[][] requests) =>
        Sketch.Entry(index, [1, .. requests.SelectMany(request => ForgedWal.Field(1, request))]);

    private static byte[] Put(string key, ulong at, byte value) =>
    [
        .. ForgedWal.Field(3, Sketch.Version(at)),
        .. ForgedWal.Field(4, [.. ForgedWal.Field(2, Encoding.UTF8.GetBytes(key)), .. ForgedWal.Field(3, [value])]),
    ];
}
