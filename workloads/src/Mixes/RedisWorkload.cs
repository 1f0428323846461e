using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>A workload over the Redis connection that a process has.</summary>
public abstract class RedisWorkload : MixedWorkload
{
    /// <summary>Commands without effect that a node answers with <c>ERR unsupported command</c> if it does not speak what the workload needs.</summary>
    public virtual ImmutableArray<RespCommand> Needs => [];

    /// <summary>Commands that it uses only if the node has them. Setup sends each without arguments to find out.</summary>
    public virtual ImmutableArray<string> OptionalCommands => [];

    /// <summary>Does one operation and says what is known about it; see <see cref="IClient.InvokeAsync"/>.</summary>
    public abstract Task<Completion> InvokeAsync(RedisSession session, Invocation invocation, CancellationToken cancellationToken);
}
