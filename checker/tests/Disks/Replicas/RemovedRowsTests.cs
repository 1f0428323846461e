using Elastickv.Jepsen.Checker.Disks.Replicas;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Replicas;

/// <summary>Entry 2 writes a row. n1 still has it, and n2 lacks it at index 6. Entry 5 may be of a new kind.</summary>
internal sealed class RemovedRowsTests
{
    [Test]
    public void A_missing_row_is_a_violation_unless_an_unknown_entry_may_have_removed_it(
        [Values] bool hasNewEntry, [Values(4UL, 7UL)] ulong heldAt)
    {
        ForgedEntry[] log =
        [
            Sketch.Put(2, "w2", [2]), Sketch.Put(3, "w3", [3]), .. Sketch.Empty(4, 4),
            hasNewEntry ? Sketch.Entry(5, [0x0e, 1]) : Sketch.Empty(5, 5)[0], .. Sketch.Empty(6, 7),
        ];

        var result = new ReplicaChecker().Check(Sketch.Run(Node("n1", heldAt, 2, 3), Node("n2", 6, 3)), default);

        Assert.That(result.Verdict, Is.EqualTo(hasNewEntry ? Verdict.Unknown : Verdict.Invalid));

        ForgedNode Node(string name, ulong index, params byte[] entries) => Sketch.Node(name, log).CommittedTo(7)
            .WithSnapshot(index, [.. entries.Select(at => Sealer.Clear($"w{at}", Sketch.Version(at), [at]))]);
    }
}
