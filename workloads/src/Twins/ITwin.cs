using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>One side of a comparison. It starts a cluster whenever it has none that runs.</summary>
internal interface ITwin
{
    /// <summary>Returns a reply for each request, up to the first that got none.</summary>
    Task<List<Reply>> SendAsync(RequestSequence sequence, string space, CancellationToken stop);

    /// <summary>The same for sequences of one route, which may overlap. A lost reply need not name an exit.</summary>
    async Task<List<Reply>[]> SendTogetherAsync(
        IReadOnlyList<(RequestSequence Sequence, string Space)> batch, CancellationToken stop)
    {
        var replies = new List<Reply>[batch.Count];
        foreach (var (at, (sequence, space)) in batch.Index())
            replies[at] = await SendAsync(sequence, space, stop);
        return replies;
    }

    /// <summary>The errors of the nodes that have ended by themselves since the last call.</summary>
    List<NodeError> TakeExits() => [];

    /// <summary>Removes the cluster, so that the next sequence goes to a new one.</summary>
    Task DiscardAsync();

    /// <summary>The same for the cluster of one route.</summary>
    Task DiscardAsync(Route route) => DiscardAsync();
}
