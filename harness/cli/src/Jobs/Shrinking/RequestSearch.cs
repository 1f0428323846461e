using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;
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

    /// <summary>
    /// Minimizes the requests that caused a model-based workload's wrong response. Does nothing for other causes.
    /// </summary>
    /// <returns>Whether requests reproduced the cause.</returns>
    public static async Task<bool> RunAsync(
        ShrinkOrder order, TimeSpan budget, TextWriter output, CancellationToken stop)
    {
        var finding = order.Cause.First;
        var kind = WorkloadCatalogue.All.FirstOrDefault(one => finding.Key?.StartsWith(one.Letter) == true);
        using var codec = new CanaryCodec(order.Plan.Seed);
        var part = kind?.Create(new WorkloadTools(kind, new SeededRandom(order.Plan.Seed), codec));
        using var owned = part as IDisposable;
        if (part is not (RedisModelWorkload or ServiceWorkload) || finding.Operations.IsEmpty
            || !File.Exists(order.Folder.History)
            || RecordedRequest.Extract(HistoryReader.ReadFile(order.Folder.History).History, finding)
                is not [_, ..] requests)
        {
            return false;
        }

        await output.WriteLineAsync(PrintableText.Of(
            $"replaying the {requests.Count} requests on {finding.Key}, with one node and no fault"));
        var protocol = (part as ServiceWorkload)?.Protocol ?? RequestTable.Redis;
        if (await SearchAsync(order, kind!, protocol, requests, budget, stop) is not var (fewest, proof))
        {
            await output.WriteLineAsync("they do not reproduce it: it may need faults, more nodes or more load");
            return false;
        }

        var lines = ReplayText.Format(protocol, part, fewest).ToList();
        var path = Path.Combine(order.Folder.Root, "requests.min.txt");
        await File.WriteAllLinesAsync(path, lines, stop);
        var race = RecordedRequest.HasRace(fewest) ? ", in some tries" : "";
        await output.WriteLineAsync($"\nThese requests get a wrong answer from an empty node{race}:");
        foreach (var line in lines.Take(MaxLines))
            await output.WriteLineAsync($"  {PrintableText.Of(TextLayout.Shorten(line, MaxWidth))}");
        await output.WriteLineAsync(PrintableText.Of(TextLayout.Shorten(proof.Message, MaxWidth)));
        await output.WriteLineAsync($"All {lines.Count} lines in full: {path}");
        var test = await ShrunkTest.WriteAsync(order, protocol, ReplayText.ListRows(protocol, part, fewest), stop);
        await output.WriteLineAsync($"{PrintableText.Of(test)}\n");
        return true;
    }

    private static async Task<(List<RecordedRequest>, Finding)?> SearchAsync(
        ShrinkOrder order, WorkloadKind kind, string protocol, List<RecordedRequest> requests, TimeSpan budget,
        CancellationToken stop)
    {
        // Values are sent as they are printed.
        var settings = order.Plan.Settings with
        {
            Workload = kind.Name,
            Groups = null,
            ValueSize = 0,
            ValueShape = default,
        };
        using var disks = TemporaryFolder.Create("shrink");
        await using var cluster = new ClusterTwin(order.Subject.Node, settings, Path.Combine(disks.Path, "node"));
        await using var progress = Heartbeat.Start("replaying", Console.Error);
        var workloads = new List<IWorkload>();
        try
        {
            return await new RequestShrinker(protocol, order.Cause.First, StartAsync, TimeProvider.System)
                .RunAsync(requests, budget, stop);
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
