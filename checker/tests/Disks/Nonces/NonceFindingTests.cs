using Elastickv.Jepsen.Checker.Disks.Nonces;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Nonces;

/// <summary>What the checker says of each mistake, word for word, and what it counts.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class NonceFindingTests
{
    private const string Snapshot = "data/n2/fsm-snap/0000000000000190.fsm";
    private const string Wal = "data/n1/wal/0000000000000000-0000000000000000.wal";

    private readonly ForgedCluster _cluster = new();

    [Test]
    public void The_result_counts_everything_that_was_checked() =>
        Assert.That(Check().Looked, Is.EqualTo(new Dictionary<string, long>
        {
            ["nonces"] = 112,
            ["row-files"] = 6,
            ["sealed-entries"] = 66,
            ["sealed-rows"] = 120,
            ["wal-files"] = 3,
            ["writers"] = 12,
        }));

    [Test]
    public void Nonce_reuse_in_rows_is_reported_with_both_operations()
    {
        Reseal(221, NonceOf(220));

        var found = Check().Findings.Single();

        Assert.That(found.Message, Does.Match(
            $@"^nonce {Id("n2")}\.1\.\d+ was used twice with key 1: in {Snapshot} of n2 \(final\) at offset \d+ "
            + $@"and in {Snapshot} of n2 \(final\) at offset {found.Offset}; "));
        Assert.That(found.Message, Does.Match("first is the row of .*k0220 with .*second is the row of .*k0221 with "));
        Assert.That((found.Kind, found.Node, found.Capture, found.File, found.Key), Is.EqualTo(("nonce-reused", "n2", "final", Snapshot, "!redis|str|k0221")));
        Assert.That(found.Operations, Is.EqualTo(new[] { _cluster.OperationAt(220), _cluster.OperationAt(221) }));
    }

    [TestCase(4, null)]
    [TestCase(6, 9L)]
    public void A_reuse_is_not_dated_before_a_capture_that_lacks_it(long captured, long? time)
    {
        Reseal(221, NonceOf(220));
        var run = _cluster.Run();
        var write = new Operation { Index = 0, Time = 5, Process = 0, Type = OperationType.Invoke, Function = "write" };
        var indices = Enumerable.Range(0, (int)_cluster.OperationAt(221) + 1);
        run = run with
        {
            History = new([.. indices.Select(index => write with { Index = index, Process = index })]),
            Timeline =
            [
                new(captured, RunEventKind.Capture, "f1-kill", ["n2"], null),
                new(9, RunEventKind.Capture, "final", ["n2"], null),
            ],
        };

        Assert.That(new NonceChecker().Check(run, CancellationToken.None).Findings.Single().Time, Is.EqualTo(time));
    }

    [Test]
    public void Nonce_reuse_in_entries_is_reported_with_both_operations()
    {
        var one = _cluster["n1"].Entry(220);
        _cluster["n1"].Entry(221).Data = Sealer.Proposal(221, Sealer.RaftEnvelope(_cluster.Keys[2], 2, one.Data[15..27], Request(221)));

        var found = Check().Findings.First(finding => finding.Kind == "nonce-reused");

        Assert.That(found.Message, Does.Match(
            $@"^nonce {Id("n1")}\.1\.1 was used twice with key 2: in {Wal} of n1 \(final\) at offset \d+ "
            + $@"and in {Wal} of n1 \(final\) at offset {found.Offset}; "));
        Assert.That(found.Message, Does.Match("first is a log entry with (a|the) value.*second is a log entry with "));
        Assert.That((found.Node, found.Capture, found.File, found.Key), Is.EqualTo(("n1", "final", Wal, ForgedCluster.KeyAt(220))));
        Assert.That(found.Operations, Is.EqualTo(new[] { _cluster.OperationAt(220), _cluster.OperationAt(221) }));
    }

    [Test]
    public void A_nonce_counter_of_zero_is_reported_with_its_location()
    {
        Reseal(220, Sealer.Nonce(_cluster["n2"].ShortId, 1, 0));

        var found = Check().Findings.Single();

        Assert.That((found.Kind, found.Message), Is.EqualTo(("nonce-zero", $"nonce {Id("n2")}.1.0 has counter 0, but counters start at 1")));
        Assert.That((found.Node, found.Capture, found.File, found.Key), Is.EqualTo(("n2", "final", Snapshot, "!redis|str|k0220")));
        Assert.That(found.Offset, Is.GreaterThan(0));
    }

    [TestCase((ushort)0x1234, (ushort)1, "names node 1234 in epoch 1, but that node never registered under this key")]
    [TestCase(null, (ushort)2, "names node {0} in epoch 2, but that node's highest registered epoch is 1")]
    public void An_unregistered_writer_is_reported_with_its_location(ushort? node, ushort epoch, string what)
    {
        Reseal(220, Sealer.Nonce(node ?? _cluster["n2"].ShortId, epoch, 1));

        var found = Check().Findings.Single();

        Assert.That((found.Kind, found.Message), Is.EqualTo(("nonce-unregistered", "a nonce under key 1 " + what.Replace("{0}", Id("n2"), StringComparison.Ordinal))));
        Assert.That((found.Node, found.Capture, found.File, found.Key), Is.EqualTo(("n2", "final", Snapshot, "!redis|str|k0220")));
        Assert.That(found.Offset, Is.GreaterThan(0));
        Assert.That(found.Operations, Is.EqualTo(new[] { _cluster.OperationAt(220) }));
    }

    [Test]
    public void A_counter_regression_in_the_log_is_reported_with_its_location()
    {
        _cluster["n1"].Entry(220).Data = Sealer.Proposal(220, Sealer.RaftEnvelope(_cluster.Keys[2], 2, Sealer.Nonce(_cluster["n1"].ShortId, 1, 5000), Request(220)));

        var found = Check().Findings.First(finding => finding.Kind == "counter-fell");

        Assert.That(found.Message, Is.EqualTo($"a nonce counter went backwards: entry 221 carries nonce {Id("n1")}.1.2, after a nonce with counter 5000"));
        Assert.That((found.Node, found.Capture, found.File, found.Key), Is.EqualTo(("n1", "final", Wal, ForgedCluster.KeyAt(221))));
        Assert.That(found.Offset, Is.GreaterThan(0));
        Assert.That(found.Operations, Is.EqualTo(new[] { _cluster.OperationAt(221) }));
    }

    [Test]
    public void An_epoch_regression_in_the_log_is_reported_with_its_location()
    {
        _cluster.Raise(_cluster["n1"], 2);
        _cluster["n1"].Entry(320).Data = Sealer.Proposal(320, Sealer.RaftEnvelope(_cluster.Keys[4], 4, Sealer.Nonce(_cluster["n1"].ShortId, 2, 1), Request(320)));

        var found = Check().Findings.First(finding => finding.Kind == "epoch-fell");

        Assert.That(found.Message, Is.EqualTo($"a writer's epoch went backwards: entry 321 carries nonce {Id("n1")}.1.12, after a nonce of epoch 2"));
        Assert.That((found.Node, found.Capture, found.File, found.Key), Is.EqualTo(("n1", "final", Wal, ForgedCluster.KeyAt(321))));
        Assert.That(found.Operations, Is.EqualTo(new[] { _cluster.OperationAt(321) }));
    }

    [Test]
    public void A_proposal_before_its_writer_registered_is_reported_with_its_location()
    {
        var (node, writer) = (_cluster["n1"], _cluster["n2"]);
        node.Entry(320).Data = Sealer.Proposal(320, Sealer.RaftEnvelope(_cluster.Keys[4], 4, Sealer.Nonce(writer.ShortId, 1, 7), Request(320)));
        node.Log.Add(new ForgedEntry(2, 390, Sealer.Proposal(1, Sealer.RaftEnvelope(_cluster.Keys[4], 4, Sealer.Nonce(writer.ShortId, 1, 6), ForgedCluster.Registration(4, writer.FullId, 1)))));

        var found = Check().Findings.Single();

        Assert.That((found.Kind, found.Message), Is.EqualTo(("nonce-too-early", $"entry 320 carries nonce {Id("n2")}.1.7, although its writer does not register that epoch until entry 390")));
        Assert.That((found.Node, found.Capture, found.File, found.Key), Is.EqualTo(("n1", "final", Wal, ForgedCluster.KeyAt(320))));
        Assert.That(found.Operations, Is.EqualTo(new[] { _cluster.OperationAt(320) }));
    }

    [Test]
    public void The_same_key_material_under_two_ids_is_reported()
    {
        _cluster.Wrapped[4] = Sealer.Wrap(_cluster.Kek, _cluster.Keys[3], _cluster.Bytes(12));

        Assert.That(Check().Findings.First(finding => finding.Kind == "key-reused").Message, Is.EqualTo("keys 3 (Storage) and 4 (Raft) have the same key material"));
    }

    /// <summary>Twenty rows that a node applied and did not seal itself are no accident.</summary>
    [TestCase(19, false)]
    [TestCase(20, true)]
    public void Enough_rows_encrypted_by_another_node_are_reported_as_shared_ciphertext(int rows, bool isFound)
    {
        var (one, other) = (_cluster["n1"].Snapshots[ForgedCluster.LastSnapshot], _cluster["n3"].Snapshots[ForgedCluster.LastSnapshot]);
        foreach (var index in Enumerable.Range(0, other.Count).Where(index => other[index].Value is [2, ..]).Take(rows).ToList())
            other[index] = one[index].Copy();

        var findings = Check().Findings;

        Assert.That(findings.Select(finding => finding.Message), Is.EqualTo(isFound ? ["n3 applied its log itself, but 20 of its 40 encrypted rows carry nonces of other nodes"] : Array.Empty<string>()));
        Assert.That(findings.Select(finding => (finding.Kind, finding.Node, finding.Capture)), Is.EqualTo(isFound ? [("shared-ciphertext", "n3", "final")] : Array.Empty<(string, string?, string?)>()));
    }

    /// <summary>What came before the log began it has from somebody else.</summary>
    [Test]
    public void Rows_of_another_node_are_allowed_if_the_log_starts_after_the_cutover()
    {
        foreach (var snapshot in _cluster["n3"].Snapshots.Keys.ToList())
            _cluster["n3"].Snapshots[snapshot] = [.. _cluster["n1"].Snapshots[snapshot].Select(row => row.Copy())];
        _cluster["n3"].Log.RemoveAll(entry => entry.Index <= ForgedCluster.StorageCutover);

        Assert.That(Check().Findings, Is.Empty);
    }

    [Test]
    public void Finding_no_nonces_is_inconclusive_except_in_phase_0()
    {
        foreach (var node in _cluster.Nodes)
        {
            node.Snapshots.Clear();
            node.Log.RemoveAll(entry => entry.Index > ForgedCluster.RaftCutover);
        }

        var result = Check();

        Assert.That(result.Verdict, Is.EqualTo(Verdict.Unknown));
        Assert.That(result.Findings.Select(finding => (finding.Kind, finding.Message)), Is.EqualTo(new[] { ("control-dark", "positive control not found: phase 1 was reached, but no disk has a nonce") }));
        Assert.That(new NonceChecker().Check(_cluster.Run() with { PhasesReached = [Phase.Phase0] }, CancellationToken.None).Verdict, Is.EqualTo(Verdict.Valid));
    }

    [TestCase(112, null)]
    [TestCase(111, "1 nonces beyond the limit of 111 were not compared")]
    public void Exceeding_the_nonce_limit_is_inconclusive(int most, string? doubt)
    {
        var result = new NonceChecker(most).Check(_cluster.Run(), CancellationToken.None);

        Assert.That((result.Checker, result.Verdict), Is.EqualTo(("nonces", doubt is null ? Verdict.Valid : Verdict.Unknown)));
        Assert.That(result.Findings.Select(finding => (finding.Kind, finding.Message)), Is.EqualTo(doubt is null ? Array.Empty<(string, string)>() : [("too-many-nonces", doubt)]));
    }

    [Test]
    public void A_cancelled_nonce_check_throws() =>
        Assert.That(() => new NonceChecker().Check(_cluster.Run(), new CancellationToken(canceled: true)), Throws.InstanceOf<OperationCanceledException>());

    private string Id(string node) => $"{_cluster[node].ShortId:x4}";

    private byte[] NonceOf(ulong index) => _cluster["n2"].Row(ForgedCluster.KeyAt(index)).Value[15..27];

    private ReadOnlyMemory<byte> ValueAt(ulong index) => _cluster.Canaries.First(canary => canary.Key == ForgedCluster.KeyAt(index)).Value;

    private byte[] Request(ulong index) => ForgedCluster.Request(index, ValueAt(index).Span);

    /// <summary>Seals a row of n2 anew, with another nonce.</summary>
    private void Reseal(ulong index, byte[] nonce) => _cluster["n2"].Row(ForgedCluster.KeyAt(index)).Value =
        Sealer.Sealed(_cluster.Keys[1], 1, nonce, "!redis|str|" + ForgedCluster.KeyAt(index), ForgedCluster.TimestampAt(index), Sealer.StringBody(ValueAt(index).Span)).Value;

    private CheckResult Check() => new NonceChecker().Check(_cluster.Run(), CancellationToken.None);
}
