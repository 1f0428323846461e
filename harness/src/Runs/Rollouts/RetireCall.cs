using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Runs.Rollouts;

/// <summary>
/// Retires a data key (spec §9). The cluster refuses while any node has values, log entries or snapshots encrypted
/// under it.
/// </summary>
internal sealed class RetireCall(IClusterControl control, string action, uint key) : IRolloutCall
{
    /// <summary>
    /// The number of refused key retirements before the last node is asked to re-encrypt. That node is held back to
    /// test whether the leader retires a key still in use.
    /// </summary>
    private const int MaxRefusalsWithoutLast = 8;

    private int _refusals;
    private bool _asksLast;

    public string Action => action;

    /// <summary>The timeout of one attempt, long because every node first decrypts all its data.</summary>
    public TimeSpan Limit => TimeSpan.FromSeconds(15);

    /// <summary>
    /// The nodes asked to re-encrypt their values when the retirement is refused, since a restart may have interrupted
    /// their earlier rewrite.
    /// </summary>
    public IReadOnlyList<INode> Rewriters { get; init; } = [];

    public bool HasTakenEffect(SidecarStateReport? state) => state is { WrappedDeksById.Count: > 0 } && !state.WrappedDeksById.ContainsKey(key);

    public Task<PreparedCall> PrepareAsync(INode leader, SidecarStateReport? state, TimeSpan limit, CancellationToken cancellationToken) =>
        Task.FromResult(new PreparedCall($"key {key}", SendAsync));

    private async Task SendAsync(INode leader, TimeSpan limit, CancellationToken cancellationToken)
    {
        try
        {
            await control.RetireAsync(leader, key, limit, cancellationToken);
        }
        catch (GrpcException refusal) when (refusal.Status == GrpcStatus.FailedPrecondition)
        {
            // For a while only one node needs the key, and a leader that overlooks it retires the key too soon.
            _asksLast |= ++_refusals > MaxRefusalsWithoutLast
                || (Rewriters is [.., var last] && refusal.Message.Contains(last.Id, StringComparison.Ordinal));
            Task rewrites = Task.WhenAll(Rewriters.SkipLast(_asksLast ? 0 : 1)
                .Where(node => node.State == NodeState.Running)
                .Select(node => control.RewriteAsync(node, limit, cancellationToken)));
            await rewrites.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw;
        }
    }
}
