using Elastickv.Jepsen.Checker.Disks.Registry;
using Elastickv.Jepsen.Checker.Disks.Replicas;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Replicas;

/// <summary>What a node held before a snapshot or a rewrite replaced its rows.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class ReplacedStoreTests
{
    private readonly ForgedCluster _cluster = new();

    public ReplacedStoreTests() => _cluster.FillLog();

    [Test]
    public void A_snapshot_without_an_entry_that_other_replicas_wrote_is_a_violation()
    {
        var node = _cluster["n2"];
        node.AddSnapshot(390, row => row != node.Row(ForgedCluster.KeyAt(225)));

        var result = new ReplicaChecker().Check(_cluster.Run(), CancellationToken.None);

        var found = result.Findings.Single();
        Assert.That((result.Verdict, found.Kind, found.Node), Is.EqualTo((Verdict.Invalid, "log-not-applied", "n2")));
    }

    [TestCase("n2", "early", false, ExpectedResult = true)]
    [TestCase("n1", "early", false, ExpectedResult = false)]
    [TestCase("n2", "final", false, ExpectedResult = false)]
    [TestCase("n2", "early", true, ExpectedResult = false)]
    public bool Only_an_untouched_seed_store_in_mid_run_is_left_out(string seeded, string label, bool hasData)
    {
        var (node, run) = (_cluster["n2"], _cluster.Run());
        ForgedRow[] rows =
        [
            ForgedCluster.Registry(1, 7, 7, 0, 0),
            new("_meta_applied_index"u8.ToArray(), ForgedSnapshot.Little(350)),
            .. hasData ? [node.Row(ForgedCluster.KeyAt(225))] : (ForgedRow[])[],
        ];
        node.Extra["data/n2/fsm.db/000004.log"] =
            new ForgedPebbleLog(4).Batch(1, [.. rows.Select(row => (row.Key, row.Value))]).ToArray();
        var used = RunEvent.Of(1, WorkaroundUsed.Kind, "", [seeded], new WorkaroundUsed("seed-store", "X-1"));
        run = run with
        {
            Disks = [node.Image(label), .. run.Disks.Where(disk => (disk.Node, disk.Label) != ("n2", label))],
            Timeline = [used, .. run.Timeline],
        };

        var verdict = RunVerdict.Judge(run, [new ReplicaChecker(), new RegistryChecker()], CancellationToken.None);

        return verdict.Results.Select(result => result.Verdict == Verdict.Valid).Distinct().Single();
    }

    [TestCase(false, ExpectedResult = Verdict.Valid)]
    [TestCase(true, ExpectedResult = Verdict.Invalid)]
    public Verdict A_rewrite_must_keep_a_value_that_no_log_or_snapshot_has(bool changes)
    {
        var node = _cluster["n2"];
        node.Log.Clear();
        node.Snapshots.Clear();
        var rewritten = new KeyOperationCaptured(KeyPromise.Rewritten, "after", 0);
        var run = _cluster.Run() with
        {
            Disks = [Capture("before", 1, "a"u8), Capture("after", 3, changes ? "b"u8 : "a"u8)],
            Timeline = [RunEvent.Of(1, RunEventKind.Note, "rewrite-values", ["n2"], rewritten)],
        };

        return new ReplicaChecker().Check(run, CancellationToken.None).Verdict;

        DiskImage Capture(string label, uint key, ReadOnlySpan<byte> value)
        {
            var row =
                Sealer.Sealed(_cluster.Keys[key], key, node.NextNonce(), "k", ForgedCluster.TimestampAt(9), value);
            node.Extra["data/n2/fsm.db/000004.log"] = new ForgedPebbleLog(4)
                .Batch(1, [(row.Key, row.Value), ("_meta_applied_index"u8.ToArray(), ForgedSnapshot.Little(9))])
                .ToArray();
            return node.Image(label);
        }
    }
}
