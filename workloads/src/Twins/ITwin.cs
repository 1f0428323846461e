using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>One of the two builds in a comparison. It starts clusters on demand.</summary>
internal interface ITwin
{
    /// <summary>Returns a reply for each request, up to the first that got none.</summary>
    Task<List<Reply>> SendAsync(RequestSequence sequence, string space, CancellationToken stop);

    /// <summary>
    /// Sends sequences that share a cluster topology, possibly concurrently. A lost reply might not identify the node
    /// exit that caused it.
    /// </summary>
    async Task<List<Reply>[]> SendTogetherAsync(
        IReadOnlyList<(RequestSequence Sequence, string Space)> batch, CancellationToken stop)
    {
        var replies = new List<Reply>[batch.Count];
        foreach (var (at, (sequence, space)) in batch.Index())
            replies[at] = await SendAsync(sequence, space, stop);
        return replies;
    }

    /// <summary>Returns the errors of the nodes that exited unexpectedly since the last call.</summary>
    List<NodeError> TakeExits() => [];

    /// <summary>Removes the cluster, so that the next sequence goes to a new one.</summary>
    Task DiscardAsync();

    Task DiscardAsync(Route route) => DiscardAsync();
}
