using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.ComparableRows;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

/// <summary>The rows that a node writes by itself must not shelter harm. The storage cutover is at 100.</summary>
internal sealed class OwnRowsTests
{
    private const string Fence = "!redis|txn-wide-list|k", Outcome = "!txn|cmt|k", Secret = "a client's value";
    private const string Control = "!txn|meta|raft-control|redis-fence-gc/v1", Index = "!txn|meta|redis-key-index/k";
    private const string RetiredFence = "\0elastickv:redis-occ-retired:v1";
    private const string RetiredOutcome = "\0elastickv:txn-decision-retired:v1";

    [TestCase(Fence, RetiredFence, ExpectedResult = "")]
    [TestCase(Outcome, RetiredOutcome, ExpectedResult = "")]
    [TestCase(Fence, RetiredFence + Secret, ExpectedResult = "tombstone-body")]
    [TestCase(Fence, "\0elastickv:redis-occ-retired:v2", ExpectedResult = "tombstone-body")]
    [TestCase(Fence, RetiredOutcome, ExpectedResult = "tombstone-body")]
    [TestCase("!redis|str|k", RetiredFence, ExpectedResult = "tombstone-body")]
    public string A_tombstone_may_hold_only_the_mark_of_its_own_collector(string key, string body) =>
        CheckStore(Tombstone(Key(key, 5), body));

    [TestCase(Control, null, Secret)]
    [TestCase(Index, 1UL, "")]
    [TestCase(Fence, 5UL, Secret)]
    public void Cleartext_in_the_store_is_found_after_the_cutover(string name, ulong? version, string body)
    {
        var row = Clear(version is null ? Key(name) : Key(name, version.Value), body);

        Assert.That(CheckStore(Applied(1), Applied(150), row), Is.EqualTo("clear-after-cutover"));
        Assert.That(CheckStore(Applied(1), row, Applied(50)), Is.Empty);
    }

    /// <summary>A received snapshot may bring an empty row of the key index that its sender wrote long ago.</summary>
    [TestCase(Index, 1UL, "", ExpectedResult = "")]
    [TestCase(Index, 1UL, Secret, ExpectedResult = "clear-after-cutover")]
    [TestCase(Control, null, Secret, ExpectedResult = "clear-after-cutover")]
    [TestCase(Fence, 5UL, Secret, ExpectedResult = "clear-after-cutover")]
    public string Cleartext_is_found_between_two_late_snapshots(string name, ulong? version, string body)
    {
        var row = Clear(version is null ? Key(name) : Key(name, version.Value), body);

        return Check(WithSnapshot(WithSnapshot(Sketch.Node("n1"), 120, Applied(120)), 150, Applied(150), row));
    }

    [Test]
    public void An_envelope_is_bound_to_the_stored_key()
    {
        Assert.That(CheckStore(Sealed(Key(Control), Key(Control))), Is.Empty);
        Assert.That(CheckStore(Sealed(Key("k", 5), Key("k", 5))), Is.Empty);
        Assert.That(CheckStore(Sealed(Key("k", 5), Sealer.RowKey("k", 5))), Is.EqualTo("envelope-broken"));
    }

    [Test]
    public void Only_a_checkpoint_allows_the_newer_header_before_the_raft_cutover()
    {
        var plain = Snapshot(Applied(150));
        "EKVOTHER"u8.CopyTo(plain.AsSpan(plain.AsSpan().IndexOf("EKVENCP1"u8)));
        var node = Sketch.Node("n1").WithFile($"data/n1/fsm-snap/{150:x16}.fsm", ForgedSnapshot.WithFooter(plain));

        Assert.That(Check(WithSnapshot(Sketch.Node("n1"), 150, Applied(150))), Is.Empty);
        Assert.That(Check(WithSnapshot(Sketch.Node("n1"), 250, Applied(250))), Is.EqualTo("snapshot-header"));
        Assert.That(Check(node), Is.EqualTo("snapshot-header"));
    }

    private static ForgedNode WithSnapshot(ForgedNode node, ulong index, params ForgedRow[] rows) =>
        node.WithFile($"data/n1/fsm-snap/{index:x16}.fsm", ForgedSnapshot.WithFooter(Snapshot(rows)));

    private static string CheckStore(params ForgedRow[] rows) =>
        Check(Sketch.Node("n1").WithStore(rows).WithFile($"data/n1/fsm.db/{Marker}", RawBytes.Utf8(Format)));

    private static string Check(ForgedNode node) => RawBytes.Listed(
        new EnvelopeChecker().Check(Sketch.Run(node), CancellationToken.None).Findings
            .Where(found => !found.IsDoubt).Select(found => found.Kind));
}
