using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Audits;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class KeyOperationCheckerTests
{
    private readonly ForgedCluster _cluster = new();
    private readonly List<RunEvent> _before = [];

    private ForgedNode Node => _cluster["n1"];

    [TestCase(3u, null)]
    [TestCase(1u, "rewrite-incomplete older key")]
    [TestCase(0u, "rewrite-incomplete cleartext")]
    public void After_a_rewrite_every_group_has_only_the_active_key(uint key, string? expected)
    {
        AddStore("data/n1", 3);
        AddStore("data/n1/group-2", key);

        Assert.That(Check(KeyPromise.Rewritten).SingleOrDefault(), Is.EqualTo(expected));
    }

    [Test]
    public void After_a_rewrap_the_next_KEK_opens_every_key([Values] bool skipsOne)
    {
        var next = _cluster.Bytes(32);
        foreach (var (id, key) in _cluster.Keys.Skip(skipsOne ? 1 : 0))
            _cluster.Wrapped[id] = Sealer.Wrap(next, key, _cluster.Bytes(12));

        Assert.That(
            Check(KeyPromise.Rewrapped, nextKek: next), skipsOne ? Is.EqualTo(["rewrap-incomplete"]) : Is.Empty);
    }

    [Test]
    public void A_rewrap_must_use_the_next_KEK_only_if_all_have_it([Values("n1 n2", "n1 n2 n3")] string given)
    {
        var restarted = new FaultEnded("f1", null);
        _before.Add(RunEvent.Of(0, RunEventKind.FaultEnd, "new-kek", [.. given.Split(' ')], restarted));

        Assert.That(
            Check(KeyPromise.Rewrapped, nextKek: _cluster.Bytes(32)).Distinct(),
            given == "n1 n2" ? Is.Empty : Is.EqualTo(["rewrap-incomplete"]));
    }

    [Test]
    public void A_retired_storage_key_is_in_no_sidecar_store_or_newest_snapshot()
    {
        AddStore("data/n1", 1);

        Assert.That(
            Check(KeyPromise.Retired, 1),
            Is.EqualTo(["retired-key-kept", "retired-key-needed store", "retired-key-needed snapshot"]));
    }

    [Test]
    public void A_retired_raft_key_is_needed_only_after_the_newest_snapshot([Values] bool isCovered)
    {
        AddStore("data/n1", 3);
        _cluster.Keys.Remove(2);
        if (!isCovered)
            Node.Snapshots.Remove(ForgedCluster.LastSnapshot);

        Assert.That(Check(KeyPromise.Retired, 2), isCovered ? Is.Empty : Is.EqualTo(["retired-key-needed raft-log"]));
    }

    [Test]
    public void A_disk_without_a_store_proves_no_rewrite() =>
        Assert.That(Check(KeyPromise.Rewritten), Is.EqualTo(["unreadable"]));

    [Test]
    public void Without_any_captured_disk_the_result_is_unknown()
    {
        var captured = new KeyOperationCaptured(KeyPromise.Rewritten, "after", 0);
        var run = _cluster.Run() with { Timeline = [RunEvent.Of(1, RunEventKind.Note, "step", [], captured)] };

        Assert.That(new KeyOperationChecker().Check(run, CancellationToken.None).Verdict, Is.EqualTo(Verdict.Unknown));
    }

    [TestCase("!txn|lock|a", 1)]
    [TestCase("!txn|prepared", 1)]
    [TestCase("a", 0)]
    public void Only_locks_show_a_prepared_transaction(string name, int expected)
    {
        AddStore("data/n1/group-2", 0, name);

        Assert.That(PreparedTransactions.CountLocks(Node.Image("paused")), Is.EqualTo(expected));
    }

    private void AddStore(string folder, uint key, string name = "a")
    {
        var (timestamp, body) = (ForgedCluster.TimestampAt(1), _cluster.Bytes(40));
        var row = key == 0
            ? Sealer.Clear(name, timestamp, body)
            : Sealer.Sealed(_cluster.Keys[key], key, Node.NextNonce(), name, timestamp, body);
        var applied = ("_meta_applied_index"u8.ToArray(), ForgedSnapshot.Little(ForgedCluster.LastSnapshot));
        Node.Extra[$"{folder}/fsm.db/000004.log"] =
            new ForgedPebbleLog(4).Batch(1, (row.Key, row.Value), applied).ToArray();
    }

    private List<string> Check(KeyPromise promise, uint? key = null, byte[]? nextKek = null)
    {
        var captured = new KeyOperationCaptured(promise, "after", 0) { Key = key };
        var run = _cluster.Run("after") with
        {
            Nodes = ["n1", "n2", "n3"],
            Timeline = [.. _before, RunEvent.Of(1, RunEventKind.Note, "step", ["n1"], captured)],
            NextKek = nextKek,
        };
        var result = new KeyOperationChecker().Check(run, CancellationToken.None);
        return [.. result.Findings.Select(finding => $"{finding.Kind} {finding.Variant}".Trim())];
    }
}
