using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Sidecars;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Sidecars;

/// <summary>An early capture shows how the log began, the last one how it ends: what was compacted away in between may have changed the sidecar.</summary>
internal sealed class ExpectedSidecarTests
{
    private const ulong EarlyRotation = 110;

    [Test]
    public void A_rotation_compacted_out_of_all_logs_gives_no_sidecar_finding() => Assert.That(Kinds(lastFrom: 310), Is.Empty);

    [Test]
    public void A_sidecar_that_contradicts_a_complete_log_is_reported() => Assert.That(Kinds(lastFrom: 105), Does.Contain("sidecar-not-as-logged"));

    /// <summary>The first two entries that enable name keys which are not active.</summary>
    [Test]
    public void Each_sidecar_field_that_contradicts_the_log_is_reported()
    {
        ForgedEntry[] log = [Sketch.Rotate(5, 1), Sketch.Rotate(6, 2), Sketch.Enable(7, 3), Sketch.Enable(8, 4), Sketch.Enable(9, 1), Sketch.Enable(10, 2)];

        Assert.That(Differences(sidecar => sidecar with { RaftAppliedIndex = 9 }, log), Is.EqualTo(
        [
            "active: has storage key 3 active, but the log makes key 1 the active one",
            "active: has raft key 4 active, but the log makes key 2 the active one",
            "storage_envelope_cutover_index: has storage cutover 100, but the log puts it at 9",
            "raft_envelope_cutover_index: has raft cutover 200, but the log puts it at 10",
            "raft_applied_index: has applied index 9, but the log has a later key change at index 10",
        ]));
    }

    [TestCase(2, 0UL, 1)]
    [TestCase(1, 0UL, 0)]
    [TestCase(2, 8UL, 0)]
    [TestCase(2, 9UL, 0)]
    [TestCase(2, 10UL, 1)]
    [TestCase(2, 11UL, 1)]
    public void A_cutover_is_wrong_only_where_the_log_would_show_it(int version, ulong cutover, int differences) => Assert.That(
        Differences(sidecar => sidecar with { Version = version, StorageCutover = cutover }, Sketch.Enable(9, 1), Sketch.Entry(10, [])), Has.Length.EqualTo(differences));

    [Test]
    public void A_sidecar_that_is_ahead_of_all_logs_may_have_other_keys() => Assert.That(Differences(sidecar => sidecar, Sketch.Rotate(5, 1), Sketch.Rotate(6, 2)), Is.Empty);

    [Test]
    public void Uncommitted_entries_do_not_change_the_expected_sidecar() => Assert.That(Differences(sidecar => sidecar, Sketch.Rotate(401, 1)), Is.Empty);

    [Test]
    public void After_a_log_gap_any_key_may_be_active()
    {
        ForgedEntry[] log = [Sketch.Rotate(5, 1), Sketch.Rotate(6, 2), Sketch.Enable(9, 3), Sketch.Enable(10, 4)];
        var run = Sketch.Run(Sketch.Node("n1", log[..2]), Sketch.Node("n2", log[2..]));
        using var keys = new DiskKeys(run);

        Assert.That(ExpectedSidecar.Of(run, keys).Differences(keys.SidecarOf(run.Disks[0])!).Select(difference => difference.What), Is.EqualTo(
            ["has storage cutover 100, but the log puts it at 9", "has raft cutover 200, but the log puts it at 10"]));
    }

    [Test]
    public void A_rotation_that_only_an_uncommitted_tail_shows_makes_no_sidecar_wrong()
    {
        var behind = Sketch.Node("n1", Sketch.Rotate(5, 1), Sketch.Rotate(6, 3, term: 3));
        behind.Commit = 5;
        var run = Sketch.Run(behind, Sketch.Node("n2", Sketch.Entry(7, [], term: 4)));
        using var keys = new DiskKeys(run);

        Assert.That(ExpectedSidecar.Of(run, keys).Differences(keys.SidecarOf(run.Disks[0])! with { RaftAppliedIndex = 6 }), Is.Empty);
    }

    [Test]
    public void A_sidecar_may_hold_a_rotation_whose_commit_no_log_recorded()
    {
        var killed = Sketch.Node("n1", Sketch.Rotate(5, 1), Sketch.Rotate(6, 3));
        killed.Commit = 5;
        var run = Sketch.Run(killed);
        using var keys = new DiskKeys(run);

        Assert.That(ExpectedSidecar.Of(run, keys).DifferencesAt(6, keys.SidecarOf(run.Disks[0])!, false), Is.Empty);
    }

    [TestCase(9U, 3U, ExpectedResult = 0)]
    [TestCase(9U, 9U, ExpectedResult = 2)]
    [TestCase(3U, 3U, ExpectedResult = 0)]
    public int Every_node_may_refuse_a_rotation_unless_it_was_acknowledged(uint key, uint acknowledged)
    {
        var node = Sketch.Node("n1", Sketch.Rotate(5, 3));
        node.Log.Add(new ForgedEntry(2, 6, Sealer.Proposal(1, ForgedCluster.Rotation(1, key, 1, new byte[60], node))));
        var reply = new RolloutEnded(RolloutResult.Done) { StorageKey = acknowledged };
        var run = Sketch.Run(node) with { Timeline = [RunEvent.Of(1, RunEventKind.RolloutEnd, "rotate", [], reply)] };
        using var keys = new DiskKeys(run);
        var sidecar = keys.SidecarOf(run.Disks[0])! with { RaftAppliedIndex = 5 };

        return ExpectedSidecar.Of(run, keys).Differences(sidecar).Count();
    }

    private static string[] Differences(Func<Sidecar, Sidecar> change, params ForgedEntry[] log)
    {
        var run = Sketch.Run(Sketch.Node("n1", log));
        using var keys = new DiskKeys(run);
        return [.. ExpectedSidecar.Of(run, keys).Differences(change(keys.SidecarOf(run.Disks[0])!)).Select(difference => $"{difference.Path.Single()}: {difference.What}")];
    }

    /// <summary>The storage key was changed to 1 at 110 and, if any log ever did so, to 3 at 300, where the last capture shows another entry.</summary>
    private static IEnumerable<string> Kinds(ulong lastFrom)
    {
        var cluster = new ForgedCluster();
        foreach (var node in cluster.Nodes)
        {
            node.Log.RemoveAll(entry => entry.Index == 300);
            node.Log.Add(new ForgedEntry(2, EarlyRotation, Sealer.Proposal(1, ForgedCluster.Rotation(1, 1, 1, cluster.Wrapped[1], cluster.Nodes[0]))));
            node.Log.Sort((one, other) => one.Index.CompareTo(other.Index));
        }

        var whole = cluster.Nodes.ToDictionary(node => node.Name, node => node.Log.ToList());
        Keep(cluster, entry => entry.Index <= 130);
        var early = cluster.Run("early");
        foreach (var node in cluster.Nodes)
        {
            node.Log.Clear();
            node.Log.AddRange(whole[node.Name].Where(entry => entry.Index >= lastFrom));
        }

        var last = cluster.Run();
        return new SidecarChecker().Check(last with { Disks = [.. early.Disks, .. last.Disks] }, CancellationToken.None).Findings.Select(finding => finding.Kind);
    }

    private static void Keep(ForgedCluster cluster, Predicate<ForgedEntry> isKept) => Array.ForEach(cluster.Nodes, node => node.Log.RemoveAll(entry => !isKept(entry)));
}
