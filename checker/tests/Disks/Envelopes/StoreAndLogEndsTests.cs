using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

/// <summary>The lawful reasons for which a store and its log end at different indexes.</summary>
internal sealed class StoreAndLogEndsTests
{
    [TestCase(10UL, 20UL, false, ExpectedResult = false)]
    [TestCase(10UL, 20UL, true, ExpectedResult = true)]
    [TestCase(10UL, 90UL, false, ExpectedResult = true)]
    [TestCase(0UL, 20UL, false, ExpectedResult = true)]
    public bool A_log_lacks_entries_unless_the_store_has_just_restored_a_snapshot(
        ulong marked, ulong commit, bool hasToken)
    {
        var node = Sketch.Node("n1", [new(2, marked, []) { IsSnapshot = true }, .. Sketch.Empty(11, 20)])
            .CommittedTo(commit).WithSnapshot(50).WithSnapshot(90).WithStore(Sketch.Applied(90));
        if (hasToken)
            node.WithFile("data/n1/snap/2-000000000000005a.snap", ForgedSnapshot.Token(90, 0));

        return Lacks(node, "entries 21 to 90");
    }

    [TestCase(0, ExpectedResult = true)]
    [TestCase(1, ExpectedResult = false)]
    public bool Clock_lease_entries_do_not_count_toward_store_lag(int leases) => Lacks(
        Sketch.Node("n1", [.. Sketch.Empty(1, 75 - leases), .. Enumerable.Repeat(Sketch.Entry(75, [2]), leases)])
            .CommittedTo(75).WithStore(Sketch.Applied(10)),
        "after index 10");

    private static bool Lacks(ForgedNode node, string part) => new EnvelopeChecker()
        .Check(Sketch.Run(node.WithoutSidecar().WithFile("data/n1/raft-engine", [.. "etcd\n"u8])), default)
        .Findings.Any(one => one.Kind == "part-missing" && one.Message.Contains(part, StringComparison.Ordinal));
}
