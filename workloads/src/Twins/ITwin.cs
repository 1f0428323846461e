using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>One side of a comparison. It starts a cluster whenever it has none that runs.</summary>
internal interface ITwin
{
    /// <summary>Returns a reply for each request, up to the first that got none.</summary>
    Task<List<Reply>> SendAsync(RequestSequence sequence, string space, CancellationToken stop);

    /// <summary>Removes the cluster, so that the next sequence goes to a new one.</summary>
    Task DiscardAsync();

    /// <summary>The same for the cluster of one route.</summary>
    Task DiscardAsync(Route route) => DiscardAsync();
}
