using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>
/// One process's client for several workloads. Redis workloads share a connection, and each other workload gets its own
/// client.
/// </summary>
/// <param name="limit">The request timeout.</param>
/// <param name="owner">Maps an operation to its workload.</param>
/// <param name="open">Makes the client of a workload that does not go over Redis.</param>
internal sealed class MixClient(IRedisClient client, TimeSpan limit, Func<Invocation, MixedWorkload> owner, Func<SeparateWorkload, TimeSpan, IClient> open) : IClient
{
    private readonly RedisSession _session = new(client, limit);
    private readonly Dictionary<SeparateWorkload, IClient> _others = [];

    public bool IsUsable => !client.IsLost && _others.Values.All(other => other.IsUsable);

    public Task<Completion> InvokeAsync(Invocation invocation, CancellationToken cancellationToken) => owner(invocation) switch
    {
        RedisWorkload workload => workload.InvokeAsync(_session, invocation, cancellationToken),
        SeparateWorkload workload => ClientOf(workload).InvokeAsync(invocation, cancellationToken),
        var workload => throw new InvalidOperationException($"no client is defined for the workload {workload}"),
    };

    public async ValueTask DisposeAsync()
    {
        foreach (var other in _others.Values)
            await other.DisposeAsync();
        await client.DisposeAsync();
    }

    private IClient ClientOf(SeparateWorkload workload)
    {
        if (!_others.TryGetValue(workload, out var other))
            _others[workload] = other = open(workload, limit);
        return other;
    }
}
