using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.Nonces;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Nonces;

internal sealed class NonceReuseTests
{
    [Test]
    public void A_backup_may_not_reuse_a_nonce_of_its_cluster() => Check(Sketch.RunOf(
            Sketch.Node("n1").WithStore(Sketch.Sealed("a", 7)).Image("final"),
            new Disk("backup").With("copy.fsm", ForgedSnapshot.Of([Sketch.Sealed("b", 7)])).Image))
        .AssertKinds("nonce-reused");

    [Test]
    public void A_folder_that_is_prepared_for_a_restore_may_not_reuse_a_nonce()
    {
        var prepared = Sketch.Node("n2", new ForgedEntry(2, 150, []) { IsSnapshot = true }).CommittedTo(150)
            .WithSnapshot(150, Sketch.Sealed("b", 7)).WithFile("data/n2/etcd-raft-peers.bin", []).Image("final");

        Assert.That(ClusterDisks.IsBackup(prepared), Is.True);
        Check(Sketch.RunOf(Sketch.Node("n1").WithStore(Sketch.Sealed("a", 7)).Image("final"), prepared))
            .AssertKinds("nonce-reused");
    }

    [Test]
    public void An_envelope_that_may_be_sealed_again_is_inconclusive()
    {
        var moved = new ForgedRow(Sketch.Sealed("a", 7).Key, Sketch.Sealed("b", 7).Value);

        Check(Sketch.Run(Sketch.Node("n1").WithStore(Sketch.Sealed("a", 7))
                .WithFile("data/n1/fsm.db-migrate-1/000002.log", Sketch.StoreLog(2, 1, moved))))
            .AssertKinds("nonce-suspect?");
    }

    [TestCase(CanaryType.Text, ExpectedResult = Verdict.Unknown)]
    [TestCase(CanaryType.Message, ExpectedResult = Verdict.Valid)]
    public Verdict An_acknowledged_string_must_be_found_in_an_envelope(string type) =>
        Check(Sketch.Run(Sketch.Node("n1").WithStore(Sketch.Sealed("a", 7))) with
        {
            PhasesReached = [Phase.Phase0, Phase.Phase1],
            Canaries = [new Canary(Phase.Phase1, "a", SHA256.HashData([1]), Acked: true) { Type = type }],
        }).Verdict;

    [Test]
    public void A_dump_alone_needs_no_nonce() => Assert.That(
        Check(Sketch.RunOf(new Disk("backup").With("redis/db_0/k", [1]).Image) with { PhasesReached = [Phase.Phase1] })
            .Findings,
        Is.Empty);

    [Test]
    public void A_nonce_of_the_KEK_is_reported_with_both_uses()
    {
        var cluster = new ForgedCluster();
        var twin = Sealer.Wrap(cluster.Kek, cluster.Keys[3], cluster.Wrapped[1][..12]);

        Check(Sketch.Run(Sketch.Node("n1", Sketch.Entry(2, ForgedCluster.Rotation(1, 3, 1, twin, cluster["n1"])))))
            .AssertKinds("nonce-reused");
    }

    [TestCase("n1", ExpectedResult = FindingFact.EarlierEpochRegistered)]
    [TestCase("n2", ExpectedResult = null)]
    public FindingFact? An_unregistered_epoch_says_whether_an_earlier_one_was_registered(string writer) =>
        Check(Sketch.Run(Sketch.Node("n1").WithStore(Sketch.Writer(1, writer), Sketch.Sealed("a", 7, epoch: 2))))
            .Findings.Single().Fact;

    [TestCase(true, ExpectedResult = FindingFact.RowAndEntry)]
    [TestCase(false, ExpectedResult = null)]
    public FindingFact? A_reuse_says_whether_a_row_shares_its_nonce_with_the_log(bool isEntry)
    {
        const ulong Index = ForgedCluster.RaftCutover + 1;
        var other = isEntry
            ? Sketch.Node("n2", [.. Sketch.Empty(2, (int)Index - 1), Sketch.Put(Index, "b", [1])])
            : Sketch.Node("n2").WithStore(Sketch.Sealed("b", Index, key: 2));

        return Check(Sketch.Run(Sketch.Node("n1").WithStore(Sketch.Sealed("a", Index, key: 2)), other))
            .Findings.Single(one => one.Kind == "nonce-reused").Fact;
    }

    /// <summary>The node is captured at 5 s without the reuse, and at 9 s with it.</summary>
    [TestCase(1, 6, 2, false)]
    [TestCase(6, 1, 2, false)]
    [TestCase(1, 9, 2, false)]
    [TestCase(1, 5, 2, true)]
    [TestCase(1, 10, 2, true)]
    [TestCase(6, 7, 1, true)]
    public void A_capture_dates_a_reuse_unless_both_writes_do(int first, int second, int known, bool isByCapture)
    {
        var sketch = new RunSketch()
            .Event(5, RunEventKind.Capture, "kill", "n1").Event(9, RunEventKind.Capture, "final", "n1");
        sketch.Call(first, "n1", "write", "k0");
        sketch.Call(second, "n1", "write", "k1");

        var run = Reuse(2, known) with { History = sketch.Run.History, Timeline = sketch.Run.Timeline };

        Assert.That(Check(run).Findings.Single().Time, Is.EqualTo(isByCapture ? RunSketch.At(9) : null));
    }

    [Test]
    public void Every_reuse_is_traced_to_its_writes() => Assert.That(
        Check(Reuse(23, 23) with { ListsAllFindings = true }).Findings.CountBy(one => one.Operations.Length),
        Is.EquivalentTo(new Dictionary<int, int> { [2] = 22 }));

    /// <summary>Rows with one nonce, of which the first have known writes.</summary>
    private static RunRecord Reuse(int rows, int known)
    {
        var values = Enumerable.Range(0, rows)
            .Select(at => new Canary(Phase.Phase1, $"k{at}", SHA256.HashData([(byte)at]), true) { Operation = 2 * at })
            .ToList();
        var node = Sketch.Node("n1").WithSnapshot(150, [.. values.Select(value =>
            Sketch.Sealed($"!redis|str|{value.Key}", 7, body: Sealer.StringBody(value.Value.Span)))]);
        return Sketch.Run(node) with { Canaries = [.. values.Take(known)] };
    }

    private static CheckResult Check(RunRecord run) => new NonceChecker().Check(run, CancellationToken.None);
}
