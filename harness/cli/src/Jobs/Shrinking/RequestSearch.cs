using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Workloads;
using Elastickv.Jepsen.Workloads.Canaries;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.RedisModel;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Cli.Jobs.Shrinking;

/// <summary>Shrinks a wrong answer of a model-based workload to a few requests, and prints and saves them.</summary>
internal static class RequestSearch
{
    private const int MaxLines = 30, MaxWidth = 600;

    /// <summary>Returns the model-based workload that found a cause; null for other causes.</summary>
    public static WorkloadKind? FindWorkload(Cause cause)
    {
        var kind = WorkloadCatalogue.All.FirstOrDefault(one => cause.First.Key?.StartsWith(one.Letter) == true);
        if (kind is null || cause.First.Operations.IsEmpty || cause.First.Capture is not null)
            return null;
        using var codec = new CanaryCodec(1);
        var part = kind.Create(new WorkloadTools(kind, new SeededRandom(1), codec));
        using var owned = part as IDisposable;
        return part is RedisModelWorkload or ServiceWorkload ? kind : null;
    }

    /// <summary>Runs the request half of <c>shrink</c>. Does nothing for a cause that has no such requests.</summary>
    /// <returns>Whether requests reproduced the cause.</returns>
    public static async Task<bool> RunAsync(
        ShrinkOrder order, TimeSpan budget, TextWriter output, CancellationToken stop)
    {
        if (FindWorkload(order.Cause) is null || !File.Exists(order.Folder.History))
            return false;
        output.WriteLine(
            PrintableText.Of($"replaying the requests on {order.Cause.First.Key}, with one node and no fault"));
        await using var progress = Heartbeat.Start("replaying", Console.Error);
        if (await FindAsync(order, budget, stop) is not { Lines: var lines } found)
        {
            output.WriteLine("they do not reproduce it: it may need faults, more nodes or more load");
            return false;
        }

        var path = Path.Combine(order.Folder.Root, "requests.min.txt");
        await File.WriteAllLinesAsync(path, lines, stop);
        var race = found.IsRare ? ", in some tries" : "";
        output.WriteLine($"\nThese requests get a wrong answer from an empty node{race}:");
        foreach (var line in lines.Take(MaxLines))
            output.WriteLine($"  {PrintableText.Of(TextLayout.Shorten(line, MaxWidth))}");
        output.WriteLine(PrintableText.Of(TextLayout.Shorten(found.Proof.Message, MaxWidth)));
        output.WriteLine($"All {lines.Count} lines in full: {path}");
        var (file, obstacle) = await ShrunkTest.WriteAsync(order, found, stop);
        var test = Path.Combine(order.Folder.Root, "repro.txt");
        if (file is not null)
            File.Copy(file, test, overwrite: true);
        output.WriteLine(PrintableText.Of(file is null
            ? $"There is no file for repro: {obstacle}"
            : $"As a test: elastickv-jepsen repro {ShellWords.Quote(test)}") + "\n");
        return true;
    }

    /// <summary>Shrinks the requests of a cause that has a workload. Null if they do not reproduce it.</summary>
    public static async Task<ShrunkRequests?> FindAsync(ShrinkOrder order, TimeSpan budget, CancellationToken stop)
    {
        var (finding, kind) = (order.Cause.First, FindWorkload(order.Cause)!);
        using var codec = new CanaryCodec(order.Plan.Seed);
        var part = kind.Create(new WorkloadTools(kind, new SeededRandom(order.Plan.Seed), codec));
        using var owned = part as IDisposable;
        var protocol = (part as ServiceWorkload)?.Protocol ?? RequestTable.Redis;
        var history = HistoryReader.ReadFile(order.Folder.History).History;
        if (RecordedRequest.Extract(history, finding) is not [_, ..] requests)
            return null;

        // Values are sent as they are printed.
        var settings = order.Plan.Settings with
        {
            Workload = kind.Name,
            ValueSize = 0,
            ValueShape = default,
        };
        using var disks = TemporaryFolder.Create("shrink");
        await using var cluster = new ClusterTwin(order.Subject.Node, settings, Path.Combine(disks.Path, "node"));
        var workloads = new List<IWorkload>();
        try
        {
            var shrinker = new RequestShrinker(protocol, finding, StartAsync, TimeProvider.System);
            if (await shrinker.RunAsync(requests, budget, stop) is not var (fewest, proof))
                return null;
            var rows = ReplayText.ListRows(protocol, part, fewest);
            return new(protocol, [.. ReplayText.Format(protocol, part, fewest)], rows, proof, shrinker.IsRare);
        }
        catch (ClusterException)
        {
            // The search for a smaller plan may still succeed.
            return null;
        }
        finally
        {
            workloads.ForEach(workload => workload.Dispose());
        }

        async Task<Func<IClient>> StartAsync(CancellationToken token)
        {
            await cluster.DiscardAsync();
            var node = (await cluster.OpenAsync(token)).Nodes[0];
            var workload = WorkloadCatalogue.Create(order.Plan with { Settings = settings }, TimeProvider.System);
            workloads.Add(workload);
            var avoided = settings.Avoid.SelectMany(avoidance => avoidance.Commands);
            await workload.SetUpAsync(new SetupContext(node) { AvoidedCommands = [.. avoided] }, token);
            return () => workload.Open(node, timeoutFactor: 5);
        }
    }
}
