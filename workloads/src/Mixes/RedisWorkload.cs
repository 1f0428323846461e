using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>Base class for workloads that use each process's shared Redis connection.</summary>
internal abstract class RedisWorkload : MixedWorkload
{
    /// <summary>
    /// Side-effect-free commands sent during setup. If the node does not support one, the workload is skipped.
    /// </summary>
    public virtual ImmutableArray<RespCommand> Needs => [];

    /// <summary>
    /// Commands that the workload uses only if supported. Setup tests each by sending it without arguments.
    /// </summary>
    public virtual ImmutableArray<string> OptionalCommands => [];

    /// <summary>Executes one operation and returns its outcome. See <see cref="IClient.InvokeAsync"/>.</summary>
    public abstract Task<Completion> InvokeAsync(RedisSession session, Invocation invocation, CancellationToken cancellationToken);
}
