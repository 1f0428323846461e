using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

/// <summary>
/// What leaders leave in their logs that were cut off: never committed, and written without knowledge of what the others did meanwhile. Beside each the same
/// thing of a leader that knew.
/// </summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class CutOffLeaderTests
{
    private readonly ForgedCluster _cluster = new();

    [Test]
    public void An_uncommitted_rotation_does_not_replace_the_key()
    {
        NewLeader(from: 219, term: 3);
        Leave("n2", new ForgedEntry(2, 219, RotationTo(4, purpose: 2)), before: 219);

        Assert.That(Check(), Is.Empty);
    }

    [Test]
    public void Using_the_old_key_after_a_committed_rotation_is_a_violation()
    {
        foreach (var node in _cluster.Nodes)
            node.Log.Insert(node.Log.FindIndex(entry => entry.Index == 220), new ForgedEntry(2, 219, RotationTo(4, purpose: 2)));
        _cluster.FillLogs();

        Assert.That(Check(), Has.Some.Match(@"key 4 had replaced.*index 219"));
    }

    [Test]
    public void Rows_after_an_uncommitted_storage_rotation_may_use_the_old_key()
    {
        NewLeader(from: 219, term: 3);
        Leave("n2", new ForgedEntry(2, 219, RotationTo(3, purpose: 1)), before: 219);
        SnapshotAt(225);

        Assert.That(Check(), Is.Empty);
    }

    [Test]
    public void Rows_after_a_committed_storage_rotation_may_not_use_the_old_key()
    {
        foreach (var node in _cluster.Nodes)
            node.Log.Insert(node.Log.FindIndex(entry => entry.Index == 220), new ForgedEntry(2, 219, RotationTo(3, purpose: 1)));
        SnapshotAt(225);

        Assert.That(Check(), Has.Some.Contains("although key 3 had replaced it at index 219"));
    }

    [Test]
    public void A_later_leader_that_never_received_the_cutover_may_write_cleartext()
    {
        NewLeader(from: 201, term: 4);
        Leave("n2", InClear(3, 196, 230), before: 200);

        Assert.That(Check(), Is.Empty);
        Assert.That(Scan(), Is.Empty, "values of phase 2 among them");
    }

    [Test]
    public void A_leader_that_had_the_cutover_may_not_write_cleartext_even_in_discarded_entries()
    {
        NewLeader(from: 201, term: 4);
        Leave("n2", InClear(3, 201, 230), before: 201);

        Assert.That(Check(), Has.Some.Contains("above the raft cutover"));
        Assert.That(Scan(), Has.Some.Match(@"cleartext.*Raft log of n2"));
    }

    [Test]
    public void Discarded_entries_are_still_recognized_after_every_log_was_compacted()
    {
        foreach (var node in _cluster.Nodes)
            node.Log.RemoveAll(entry => entry.Index < 320);
        _cluster["n2"].Log.InsertRange(0, [.. InClear(1, 196, 230), new ForgedEntry(2, 310, []) { IsSnapshot = true }]);

        Assert.That(Check(), Is.Empty);
        Assert.That(Scan(), Is.Empty);
    }

    [Test]
    public void Below_the_cutover_a_later_value_may_appear_only_in_discarded_entries()
    {
        NewLeader(from: 140, term: 3);
        Leave("n2", InClear(2, 140, 150, of: 220), before: 140);
        Assert.That(Scan(), Is.Empty);

        _cluster["n3"].Log.InsertRange(_cluster["n3"].Log.FindIndex(entry => entry.Index == 200), InClear(3, 150, 151, of: 225));
        Assert.That(Scan(), Has.Some.Contains("of key k0225").And.Some.Contains("the Raft log of n3"));
    }

    /// <summary>From an index on everything is of a later term, whose leader began with an empty entry.</summary>
    private void NewLeader(ulong from, ulong term)
    {
        foreach (var node in _cluster.Nodes)
        {
            foreach (var entry in node.Log.Where(entry => entry.Index >= from))
                entry.Term = term;
            var at = node.Log.FindIndex(entry => entry.Index >= from);
            node.Log.Insert(at, new ForgedEntry(term, from, []));
        }
    }

    private void Leave(string node, ForgedEntry entry, ulong before) => Leave(node, [entry], before);

    private void Leave(string node, IEnumerable<ForgedEntry> entries, ulong before)
    {
        var log = _cluster[node].Log;
        log.InsertRange(log.FindIndex(entry => entry.Index == before), entries);
    }

    /// <summary>Entries in clear; from 220 on with the values that were written there, or with those from another index on.</summary>
    private List<ForgedEntry> InClear(ulong term, ulong first, ulong end, ulong of = 0)
    {
        var entries = new List<ForgedEntry>();
        for (var index = first; index < end; index++)
        {
            var source = of == 0 ? index : index - first + of;
            var value = _cluster.Canaries.FirstOrDefault(canary => canary.Key == ForgedCluster.KeyAt(source))?.Value ?? default;
            entries.Add(new ForgedEntry(term, index, Sealer.Proposal(index, [0x00, 0x0A, .. value.Span])));
        }

        return entries;
    }

    private byte[] RotationTo(uint keyId, byte purpose) => Sealer.Proposal(
        7, Sealer.RaftEnvelope(_cluster.Keys[2], 2, Sealer.Nonce(_cluster["n2"].ShortId, 1, 9_000), ForgedCluster.Rotation(1, keyId, purpose, _cluster.Wrapped[keyId], _cluster["n2"])));

    /// <summary>A snapshot of n2 that lacks what was written above an index.</summary>
    private void SnapshotAt(ulong index)
    {
        var late = _cluster.Canaries.Select(canary => canary.Key).Where(key => string.CompareOrdinal(key, ForgedCluster.KeyAt(index)) > 0).ToHashSet();
        _cluster["n2"].AddSnapshot(index, row => !late.Any(key => row.Key.AsSpan().IndexOf(System.Text.Encoding.UTF8.GetBytes(key)) >= 0));
    }

    private IEnumerable<string> Check() => Violations(new EnvelopeChecker());

    private IEnumerable<string> Scan() => Violations(new CanaryScanChecker());

    private List<string> Violations(IChecker checker) =>
        [.. checker.Check(_cluster.Run(), CancellationToken.None).Findings.Where(finding => !finding.IsDoubt).Select(finding => finding.Message)];
}
