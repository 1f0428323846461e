using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Cli.Jobs.Twins;

/// <summary>
/// One build in a differential test, with a cluster for each cluster layout (<c>Route</c>) used so far.
/// </summary>
internal sealed class RoutedTwin(RunSubject subject, PlanSettings settings, string folder) : ITwin, IAsyncDisposable
{
    private readonly ConcurrentDictionary<Route, ClusterTwin> _clusters = [];

    public ClusterTwin Direct => Find(Route.Direct);

    /// <summary>Any thread may ask.</summary>
    public int RunningNodes => _clusters.Values.Sum(cluster => cluster.RunningNodes);

    /// <exception cref="ClusterException">None can be started.</exception>
    public Task<ICluster> OpenAsync(Route route, CancellationToken stop) => Find(route).OpenAsync(stop);

    public async Task<List<Reply>> SendAsync(RequestSequence sequence, string space, CancellationToken stop)
    {
        try
        {
            return await Find(sequence.Route).SendAsync(sequence, space, stop);
        }
        catch (Exception failure) when (IsFailedStart(failure, sequence))
        {
            return [.. sequence.Requests.Take(1).Select(request => Lose(request, failure))];
        }
    }

    public async Task<List<Reply>[]> SendTogetherAsync(
        IReadOnlyList<(RequestSequence Sequence, string Space)> batch, CancellationToken stop)
    {
        try
        {
            return await Find(batch[0].Sequence.Route).SendTogetherAsync(batch, stop);
        }
        catch (Exception failure) when (IsFailedStart(failure, batch[0].Sequence))
        {
            // If the other build has a cluster, the first is then sent alone, which reports the difference.
            return [[Lose(new("", ""), failure)], .. batch.Skip(1).Select(_ => new List<Reply>())];
        }
    }

    public List<NodeError> TakeExits() => [.. _clusters.Values.SelectMany(cluster => cluster.TakeExits())];

    public Task DiscardAsync() => Task.WhenAll(_clusters.Values.Select(cluster => cluster.DiscardAsync()));

    public Task DiscardAsync(Route route) => Find(route).DiscardAsync();

    public async ValueTask DisposeAsync() => await DiscardAsync();

    private static Reply Lose(Request request, Exception failure) =>
        Reply.CreateLost(request, failure.Message) with { LacksCluster = true };

    private static bool IsFailedStart(Exception failure, RequestSequence sequence) =>
        failure is ClusterException or NodeFlagsException or DeadlineException && sequence.Route != Route.Direct;

    private ClusterTwin Find(Route route)
    {
        if (!_clusters.ContainsKey(route))
            _clusters[route] = new(subject, settings, Path.Combine(folder, $"{_clusters.Count}")) { Route = route };
        return _clusters[route];
    }
}
