using System.Collections.Concurrent;
using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Local;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Runs.Logs;
using Elastickv.Jepsen.Harness.Runs.Recovery;
using Elastickv.Jepsen.Harness.Runs.Workers;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Elastickv.Jepsen.Harness.Tests.Plans;

namespace Elastickv.Jepsen.Nemesis.Tests.SmallNodes;

/// <summary>A short run of <see cref="SmallNode"/>s, with the clients, the keeper and the judges of a real one, and faults one after the other.</summary>
internal static class Trial
{
    private static readonly TimeSpan Calm = TimeSpan.FromSeconds(0.4);

    /// <summary>How long a fault lasts at first. Each retry of a test triples it.</summary>
    private static readonly TimeSpan Lasts = TimeSpan.FromSeconds(0.8);

    /// <param name="flaw">What the nodes do wrongly.</param>
    /// <param name="faults">With their nodes. One that this machine cannot do makes the test ignored.</param>
    public static async Task<RunVerdict> RunAsync(Flaw flaw, params Fault[] faults)
    {
        var folder = Directory.CreateTempSubdirectory("jepsen-test-");
        try
        {
            var options = new ProcessClusterOptions
            {
                NodeBinary = TestProgram.Path,
                RunDirectory = Path.Combine(folder.FullName, "run"),
                RegistryFolder = Path.Combine(folder.FullName, "registry"),
                Tuning = TuningOf(flaw, faults),
                HasVolumes = faults.Any(fault => fault.NeedsVolumes),
            };
            await using var cluster = await ProcessCluster.CreateAsync(options, TimeProvider.System, default);
            foreach (var fault in faults)
            {
                if (fault.ObstacleOn(cluster.Machine) is { } obstacle)
                    Assert.Ignore($"{fault.Name}: {obstacle}");
            }

            return await RunAsync(cluster, faults);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    /// <summary>Tells the nodes their flaw, and whether faults are planned.</summary>
    public static NodeTuning TuningOf(Flaw flaw, Fault[] faults)
    {
        var variables = ImmutableSortedDictionary<string, string>.Empty.Add(SmallNode.Variable, $"{flaw}");
        return new() { ExtraVariables = faults.Length > 0 ? variables : variables.Add(SmallNode.CalmVariable, "yes") };
    }

    /// <summary>The same with nodes that are there, and not started yet.</summary>
    public static async Task<RunVerdict> RunAsync(ICluster cluster, params Fault[] faults)
    {
        var time = TimeProvider.System;
        var events = new EventList(time);
        var told = new MemoryCluster();
        await told.StartAsync(default);
        var scene = FaultScenes.Of(cluster, new MemoryControl(told), events);
        var keeper = (NodeKeeper)scene.Keeper;
        var operations = new ConcurrentQueue<Operation>();
        using var workload = new LineWorkload();
        var history = new HistoryLog(events.Clock, new PhaseLog(events.Timeline), workload, operations.Enqueue);
        var numbers = new ProcessNumbers();
        foreach (var node in cluster.Nodes)
            keeper.Record(node, StartReason.First, await node.StartAsync(Lasts * 100, default));

        using var watching = new CancellationTokenSource();
        var watch = new ExitWatch(cluster, keeper, events.Timeline, time).WatchAsync(watching.Token);
        using var working = new CancellationTokenSource();
        var work = new WorkerPool(cluster, workload, history, numbers, (ClientGate)scene.Clients, time).RunAsync(
            PlanSample.Settings with { Rate = 300, Concurrency = 6 }, new SeededRandom(7), working.Token);
        await Task.WhenAll(Task.Delay(Calm), Eventually.IsTrue(() => cluster.Nodes.All(HasServed), "all nodes serve"));
        foreach (var fault in faults)
        {
            await fault.BeginAsync(scene, default);
            await Task.Delay(Lasts * Math.Pow(3, TestContext.CurrentContext.CurrentRepeatCount));
            await fault.EndAsync(scene, default);
            await Task.Delay(Calm);
        }

        await working.CancelAsync();
        await work;
        events.Timeline.Record(RunEventKind.Healed, "healed");
        await new LivenessProbe(cluster, workload, history, numbers, events.Timeline, time).RunAsync(default);
        await new FinalReads(cluster, workload, history, numbers, events.Timeline, time).RunAsync(isServing: true, _ => false, default);
        await watching.CancelAsync();
        await watch;
        var run = new RunRecord { History = new History([.. operations]), Timeline = [.. events.All], Nodes = [.. cluster.Nodes.Select(node => node.Id)], Disks = [] };
        return RunVerdict.Judge(run, [.. workload.Checkers, new LivenessChecker(LivenessProbe.Limit), new RefusalChecker()], default);

        bool HasServed(INode node) => operations
            .Where(operation => operation.Node == node.Id && operation.Type == OperationType.Ok)
            .CountBy(operation => operation.Function)
            .Count(function => function.Value > 2) == 2;
    }
}
