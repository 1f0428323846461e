using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Jobs.Costs;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Cli.Tools.Bench;

/// <summary>
/// Compares the throughput of an unencrypted and a fully encrypted cluster, without faults. Both stay up and are loaded
/// in alternating order, so machine noise and carry-over affect them equally. Also measures the workloads' clients and
/// the storage envelope.
/// </summary>
internal sealed class NodeBench(NodeBenchOptions options, TextWriter output)
{
    private const int Rounds = 6;
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(3);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var folder = Directory.CreateTempSubdirectory("elastickv-bench-");
        try
        {
            await using var clear = await StartAsync(Path.Combine(folder.FullName, "clear"), cancellationToken);
            await using var encrypted = await StartAsync(Path.Combine(folder.FullName, "encrypted"), cancellationToken);
            await encrypted.EncryptAsync(cancellationToken);
            output.WriteLine(
                $"3 nodes, {options.Clients} clients on the leader, {options.ValueBytes}-byte values, "
                + $"{options.Lasts.TotalSeconds:0} s per load in {Rounds} rounds");
            await MeasureAsync(clear, encrypted, cancellationToken);
            await MeasureClientsAsync(clear, cancellationToken);
            await new EnvelopeBench(options, output).RunAsync(cancellationToken);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private async Task MeasureAsync(BenchCluster clear, BenchCluster encrypted, CancellationToken cancellationToken)
    {
        await TakeTurnAsync(clear, WarmUp, cancellationToken);
        await TakeTurnAsync(encrypted, WarmUp, cancellationToken);
        var inClear = new List<(LoadResult Sets, LoadResult Gets)>();
        var sealed_ = new List<(LoadResult Sets, LoadResult Gets)>();
        for (var round = 0; round < Rounds; round++)
        {
            (BenchCluster Cluster, List<(LoadResult Sets, LoadResult Gets)> Turns)[] order = [(clear, inClear), (encrypted, sealed_)];
            foreach (var (cluster, turns) in round % 2 == 0 ? order : order.Reverse())
                turns.Add(await TakeTurnAsync(cluster, options.Lasts / Rounds, cancellationToken));
        }

        var (clearSets, clearGets) = Sum(inClear);
        var (sealedSets, sealedGets) = Sum(sealed_);
        await Report.WriteClearAsync(output, clearSets, clearGets);
        await Report.WriteSealedAsync(output, sealedSets, sealedGets, clearSets, clearGets);
    }

    private async Task MeasureClientsAsync(BenchCluster cluster, CancellationToken cancellationToken)
    {
        var turns = new[] { ClientKind.Raw, ClientKind.Strict }.ToDictionary(kind => kind, _ => new List<(LoadResult Sets, LoadResult Gets)>());
        for (var round = 0; round < Rounds; round++)
        {
            foreach (var kind in round % 2 == 0 ? turns.Keys : turns.Keys.Reverse())
                turns[kind].Add(await TakeTurnAsync(cluster, options.Lasts / Rounds, cancellationToken, kind));
        }

        await Report.WriteClientsAsync(output, Sum(turns[ClientKind.Raw]), Sum(turns[ClientKind.Strict]));
    }

    private async Task<(LoadResult Sets, LoadResult Gets)> TakeTurnAsync(BenchCluster cluster, TimeSpan lasts, CancellationToken cancellationToken, ClientKind? kind = null) =>
        (await LoadAsync(cluster, BenchCluster.Set(options.ValueBytes), lasts, kind, cancellationToken),
            await LoadAsync(cluster, BenchCluster.Get, lasts, kind, cancellationToken));

    private Task<BenchCluster> StartAsync(string folder, CancellationToken stop) => BenchCluster.StartAsync(
        new RunSubject(RunSubject.ProcessDriver, options.NodeBinary), NodeTuning.Default, defect: null, folder, stop);

    /// <param name="kind">The workload client to use; null for the minimal-overhead load generator.</param>
    private async Task<LoadResult> LoadAsync(
        BenchCluster cluster, Func<int, RespCommand> next, TimeSpan lasts, ClientKind? kind, CancellationToken stop)
    {
        var leader = await cluster.FindLeaderAsync(stop);
        return kind is { } library
            ? await new ClientLoad(leader, library, options.Clients, lasts).RunAsync(next, stop)
            : await Task.Run(() => new ClosedLoopLoad(leader, options.Clients, lasts).Run(next, stop), stop);
    }

    private static (LoadResult Sets, LoadResult Gets) Sum(List<(LoadResult Sets, LoadResult Gets)> turns) =>
        (LoadResult.Sum([.. turns.Select(turn => turn.Sets)]), LoadResult.Sum([.. turns.Select(turn => turn.Gets)]));
}
