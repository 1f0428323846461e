using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

/// <summary>
/// Rows that no entry of a log writes: earlier snapshots of their node, what its store notes between them, or the phase of their value tell when they were written.
/// </summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class RowPlaceTests
{
    private const string Late = "the row of !redis|str|late on n2 ";
    private const string PebbleLog = "data/n2/fsm.db/000004.log";
    private readonly ForgedCluster _cluster = new();

    private ForgedNode Node => _cluster["n2"];

    [Test]
    public void A_cleartext_row_absent_from_the_first_snapshot_after_the_cutover_is_reported()
    {
        Node.Snapshots[ForgedCluster.LastSnapshot].Add(Clear([1]));
        Node.AddSnapshot(310, _ => true);

        var findings = Check().ToList();

        Assert.That(findings.Select(finding => finding.Message).Distinct(), Is.EqualTo(new[] { Late + "is in cleartext, although it was written after the storage cutover" }));
        Assert.That(findings.Select(finding => (finding.Kind, finding.File)), Is.EquivalentTo(new[]
        {
            ("clear-after-cutover", "data/n2/fsm-snap/0000000000000136.fsm"), ("clear-after-cutover", "data/n2/fsm-snap/0000000000000190.fsm"),
        }));
    }

    [Test]
    public void A_snapshot_exactly_at_the_cutover_dates_later_cleartext_rows()
    {
        Node.Snapshots.Remove(ForgedCluster.FirstSnapshot);
        Node.AddSnapshot(ForgedCluster.StorageCutover, row => row.Value is not [2, ..]);
        Node.Snapshots[ForgedCluster.LastSnapshot].Add(Clear([1]));

        Assert.That(Messages(), Is.EqualTo(new[] { Late + "is in cleartext, although it was written after the storage cutover" }));
    }

    /// <summary>Whatever its body looks like: the key it seems to name has nothing to do with it.</summary>
    [Test]
    public void A_cleartext_row_that_resembles_an_envelope_is_not_reported_as_old_key_use()
    {
        Node.AddSnapshot(310, _ => true);
        Node.Snapshots[ForgedCluster.LastSnapshot].Add(Clear([1, 0, 0, 0, 0, 1, .. new byte[40]]));

        Assert.That(Messages(), Is.EqualTo(new[] { Late + "is in cleartext, although it was written after the storage cutover" }));
    }

    [Test]
    public void An_old_key_row_absent_from_a_snapshot_after_the_rotation_is_reported()
    {
        Node.AddSnapshot(310, _ => true);
        Node.Snapshots[ForgedCluster.LastSnapshot].Add(Sealer.Sealed(_cluster.Keys[1], 1, Node.NextNonce(), "!redis|str|late", 7, [1]));

        Assert.That(Messages(), Is.EqualTo(new[] { Late + "is encrypted with key 1, although key 3 had replaced it at index 300" }));
    }

    /// <summary>A store's log keeps rows that are long deleted; one that is behind the snapshot says nothing about it.</summary>
    [TestCase(400UL, false, true)]
    [TestCase(150UL, false, true)]
    [TestCase(149UL, false, false)]
    [TestCase(400UL, true, false)]
    public void A_cleartext_row_in_a_store_log_is_reported_if_written_after_the_cutover(ulong applied, bool isDeleted, bool isFound)
    {
        var row = Clear([1]);
        var log = new ForgedPebbleLog(4).Batch(1, [(row.Key, row.Value)]);
        if (isDeleted)
            log.Batch(2, [new PebbleOperation(PebbleOperationKind.Delete, row.Key, default, 2, 0)]);
        Node.Extra[PebbleLog] = log.Batch(3, Applied(applied)).ToArray();

        Assert.That(Messages(), Is.EqualTo(isFound ? [Late + "is in cleartext, although it was written after the storage cutover"] : Array.Empty<string>()));
    }

    [Test]
    public void A_cleartext_row_is_dated_by_the_preceding_applied_index()
    {
        var row = Clear([1]);
        Node.Extra[PebbleLog] = new ForgedPebbleLog(4).Batch(1, Applied(390)).Batch(2, Applied(393)).Batch(3, (row.Key, row.Value)).Batch(4, Applied(400)).ToArray();

        Assert.That(Messages(), Is.EqualTo(new[] { Late + "is in cleartext, although it was written after index 393 was applied, after the storage cutover (100)" }));
    }

    [Test]
    public void An_encrypted_row_without_a_storage_cutover_is_reported()
    {
        foreach (var node in _cluster.Nodes)
        {
            node.Snapshots.Clear();
            node.SidecarEdits!.AddRange([("true", "false"), ("index\": 100", "index\": 0")]);
        }

        var row = Sealer.Sealed(_cluster.Keys[1], 1, Node.NextNonce(), "!redis|str|late", 7, [1]);
        Node.Extra[PebbleLog] = new ForgedPebbleLog(4).Batch(1, (row.Key, row.Value)).ToArray();

        Assert.That(Messages(), Does.Contain(Late + "is encrypted, although no sidecar has the storage envelope enabled"));
    }

    /// <summary>The logs were compacted since: only the phase in which a client wrote the value tells. Where they have the rotation, they say which key it brought; else there must be two.</summary>
    [TestCase(Phase.RotatedStorage, true, true)]
    [TestCase(Phase.RotatedRaft, true, true)]
    [TestCase(Phase.Phase2, true, false)]
    [TestCase(Phase.RotatedStorage, false, true)]
    public void A_value_written_after_the_rotation_is_reported_if_it_uses_the_old_key(string phase, bool hasRotation, bool isFound)
    {
        const ulong Index = 325;
        var at = _cluster.Canaries.FindIndex(canary => canary.Key == ForgedCluster.KeyAt(Index));
        _cluster.Canaries[at] = _cluster.Canaries[at] with { Phase = phase };
        foreach (var node in _cluster.Nodes)
            node.Log.RemoveAll(entry => entry.Index > 301 || (!hasRotation && entry.Index is > 200));
        Node.Row(ForgedCluster.KeyAt(Index)).Value = Sealer.Sealed(
            _cluster.Keys[1], 1, Node.NextNonce(), "!redis|str|" + ForgedCluster.KeyAt(Index), ForgedCluster.TimestampAt(Index), Sealer.StringBody(_cluster.Canaries[at].Value.Span)).Value;

        Assert.That(Messages().Where(message => message.Contains("k0325")), Is.EqualTo(
            isFound ? ["the row of !redis|str|k0325 on n2 is encrypted with key 1, although its value was written after that key had been rotated out"] : Array.Empty<string>()));
    }

    private static ForgedRow Clear(byte[] body) => Sealer.Clear("!redis|str|late", 7, body);

    private static (byte[] Key, byte[] Value) Applied(ulong index) => ("_meta_applied_index"u8.ToArray(), ForgedSnapshot.Little(index));

    private IEnumerable<Finding> Check() => new EnvelopeChecker().Check(_cluster.Run(), CancellationToken.None).Findings.Where(finding => !finding.IsDoubt);

    private IEnumerable<string> Messages() => Check().Select(finding => finding.Message);
}
