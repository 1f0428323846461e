using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Workers;

/// <summary>The workers of a run, assigned to nodes round-robin.</summary>
internal sealed class WorkerPool(ICluster cluster, IWorkload workload, HistoryLog history, ProcessNumbers numbers, ClientGate gate, TimeProvider time)
{
    private static readonly TimeSpan DenseSkipPause = TimeSpan.FromMilliseconds(30);

    private volatile bool _isCoolDown;

    internal RequestPolicy? Policy { get; init; }

    /// <summary>Runs all workers until <paramref name="stop"/> is cancelled and their current operations end.</summary>
    public Task RunAsync(PlanSettings settings, SeededRandom random, CancellationToken stop)
    {
        var distance = TimeSpan.FromSeconds((double)settings.Concurrency / settings.Rate);
        if (!settings.Dense && Policy?.Backpressure.MinInterval is { } least && least > distance)
            distance = least;
        var workers = Enumerable.Range(0, settings.Concurrency).Select(number =>
        {
            var node = cluster.Nodes[number % cluster.Nodes.Count];
            var pace = new Pace(distance, distance * random.NextDouble(), time);
            return RunAsync(node, number / cluster.Nodes.Count, pace, settings.Dense ? DenseSkipPause : default, stop);
        });
        return Task.WhenAll(workers.ToList());
    }

    /// <summary>Makes workers prefer the required request types that have not yet succeeded.</summary>
    internal void BeginCoolDown() => _isCoolDown = true;

    private async Task RunAsync(INode node, int lane, Pace pace, TimeSpan skipPause, CancellationToken stop)
    {
        await using var session = OpenSession();
        var second = new Lazy<ClientSession>(OpenSession);
        try
        {
            await new Worker(session, Choose, pace, gate, time) { Race = RaceAsync, PauseAfterSkip = skipPause }.RunAsync(stop);
        }
        finally
        {
            if (second.IsValueCreated)
                await second.Value.DisposeAsync();
        }

        ClientSession OpenSession() => new(node, workload, history, numbers)
        {
            Policy = Policy,
            LongWaits = lane % 2 == 0 ? gate.LongWaits : null,
        };

        bool Admits(RequestKind kind) => Policy?.Admits(kind, node) != false;

        Invocation? Choose(OperationSlot slot) =>
            workload.TryNext(slot with { Lane = lane, IsCoolDown = _isCoolDown }, Admits);

        Task RaceAsync(Invocation first, CancellationToken abort) =>
            second.Value.TryInvokeAsync(slot => Admits(workload.KindOf(first)) ? first.Rival!(slot) : null, abort);
    }
}
