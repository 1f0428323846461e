using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Audits;

/// <summary>Stops nodes of a correct cluster, whose run heals at 10 s, catches up at 12 s and ends at 80 s.</summary>
internal sealed class StoppedNodeTests
{
    private const double Healed = 10, CaughtUp = 12, End = 80;
    private const ulong Last = ForgedCluster.LastSnapshot, LastRotation = 301;

    [Test]
    [Category("Slow")]
    public void Only_the_stop_is_reported_whenever_nodes_exit_or_halt([Range(1, 60)] int seed)
    {
        var (random, cluster) = (new Random(seed), new ForgedCluster());
        cluster.FillLog();
        var stops = cluster.Nodes.OrderBy(_ => random.Next()).Take(random.Next(1, 4))
            .ToDictionary(node => node.Name, _ => 8 + (random.NextDouble() * 8), StringComparer.Ordinal);
        var hasLeader = stops.Count(stop => stop.Value < CaughtUp) < 2;
        var (sketch, furthest) = (new RunSketch(), 0UL);
        foreach (var node in cluster.Nodes)
        {
            var stop = stops.GetValueOrDefault(node.Name, End);
            var isBehind = stop < CaughtUp || !hasLeader || (stops.Count > 1 && random.Next(2) == 0);
            var applied = isBehind ? (ulong)random.Next(20, (int)Last) : Last;

            // No entry is encrypted with the last key before some node has applied its rotation.
            furthest = Math.Max(furthest, applied);
            var logged = Math.Min(applied + (ulong)random.Next(100), Math.Max(furthest, LastRotation));
            if (isBehind)
                Rewind(cluster, node, applied, logged);
            if (!isBehind)
                Observe(sketch, node.Name, applied, idle: 0);
            else if (hasLeader && !stops.ContainsKey(node.Name))
                Observe(sketch, node.Name, applied, idle: 60);
            if (!stops.ContainsKey(node.Name))
                continue;
            var exit = new NodeExited(random.Next(2) == 0 ? 1 : null, "apply halted");
            sketch.Event(stop, RunEventKind.NodeExit, ExitReason.Itself, node.Name, exit);

            // A refused start raises the epoch, which is then never registered.
            for (var start = random.Next(3); start > 0; start--, node.Epoch++)
                sketch.Refuse(stop + start, node.Name, "apply halted");
        }

        var results = Check(cluster, sketch, name => stops.GetValueOrDefault(name, End) > Healed);

        Assert.That(results[0].Violations.Select(found => found.Node).Distinct(), Is.EquivalentTo(stops.Keys));
        Assert.That(results.Skip(1).SelectMany(result => result.Violations).Said(), Is.Empty);
    }

    [TestCase("\"storage\": 3", "\"storage\": 1", "sidecar-not-as-logged")]
    [TestCase("\"local_epoch\": 1", "\"local_epoch\": 0", "epoch-behind")]
    public void A_stopped_node_is_still_checked_against_the_entries_it_applied(string right, string wrong, string kind)
    {
        var cluster = new ForgedCluster();
        cluster.FillLog();
        cluster["n2"].WithSidecar(right, wrong);

        var results = Check(cluster, new RunSketch().Exit(11, "n2", "apply halted"), _ => true);

        Assert.That(
            results.SelectMany(result => result.Violations).Select(found => (found.Node, found.Kind)),
            Does.Contain(("n2", kind)));
    }

    [TestCase(90, ExpectedResult = false)]
    [TestCase(110, ExpectedResult = true)]
    public bool A_restarted_node_must_register_only_after_the_cutover(int applied)
    {
        var (cluster, sketch) = (new ForgedCluster(), new RunSketch());
        foreach (var node in cluster.Nodes)
        {
            Rewind(cluster, node, (ulong)applied, (ulong)applied);
            node.Log.Insert(0, Sketch.Register(10, 1, "n2", 1));
            Observe(sketch, node.Name, Last, idle: 0);
        }

        cluster["n2"].Epoch++;

        return Check(cluster, sketch, _ => true).SelectMany(result => result.Findings)
            .Any(found => found is { Kind: "registry-missing", Node: "n2" });
    }

    private static void Observe(RunSketch sketch, string node, ulong applied, double idle) => sketch.Event(
        CaughtUp + idle, RaftObserved.Kind, ReplicaObserved.Name, node, new ReplicaObserved(applied, Last, 1, idle));

    /// <summary>Gives a node the disk that it had at an earlier entry.</summary>
    private static void Rewind(ForgedCluster cluster, ForgedNode node, ulong applied, ulong logged)
    {
        node.Commit = applied;
        node.Log.RemoveAll(entry => entry.Index > logged);
        foreach (var index in node.Snapshots.Keys.Where(index => index > applied).ToList())
            node.Snapshots.Remove(index);
        for (ushort epoch = 1; epoch <= 3; epoch++)
        {
            var sidecar = JsonNode.Parse(cluster.SidecarText(epoch))!;
            ulong[] changes = [10, ForgedCluster.StorageCutover, ForgedCluster.RaftCutover, 300, LastRotation];
            sidecar["raft_applied_index"] = changes.Last(index => index <= applied);
            sidecar["storage_envelope_active"] = applied >= changes[1];
            sidecar["storage_envelope_cutover_index"] = applied >= changes[1] ? changes[1] : 0;
            sidecar["raft_envelope_cutover_index"] = applied >= changes[2] ? changes[2] : 0;
            foreach (var key in Enumerable.Range(3, 2).Where(key => applied < changes[key]))
            {
                sidecar["active"]![key == 3 ? "storage" : "raft"] = key - 2;
                sidecar["keys"]!.AsObject().Remove($"{key}");
            }

            node.WithSidecar(cluster.SidecarText(epoch), sidecar.ToJsonString());
        }
    }

    /// <summary>The result of the check of stops, then those of all checks of the end state.</summary>
    private static List<CheckResult> Check(ForgedCluster cluster, RunSketch sketch, Func<string, bool> ranWhenHealed)
    {
        var events = sketch.Event(1, RunEventKind.Note, NodeProfiled.Note, data: new NodeProfiled(600, 5))
            .Event(Healed + 1, RunEventKind.FinalReads, "")
            .Event(End, RunEventKind.Capture, CaptureLabel.Final)
            .Run;
        var healed = new RunEvent(
            RunSketch.At(Healed), RunEventKind.Healed, "", [.. events.Nodes.Where(ranWhenHealed)], null);
        var run = cluster.Run() with
        {
            Nodes = events.Nodes,
            Timeline = [.. events.Timeline.Append(healed).OrderBy(entry => entry.Time)],
        };
        IChecker[] checkers =
            [new RefusalChecker(), new ProgressChecker(), new CompactionChecker(200, 100), .. DiskAudit.Checkers];
        return [.. checkers.Select(checker => checker.Check(run, CancellationToken.None))];
    }
}
