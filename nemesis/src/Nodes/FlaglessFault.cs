using System.Collections.Concurrent;
using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Nodes;

/// <summary>
/// Base class for faults that run a node without encryption flags before the key bootstrap. After the bootstrap they do
/// nothing; <c>dropped-flags</c> covers that case.
/// </summary>
internal abstract record FlaglessFault : NodeFault
{
    private readonly ConcurrentDictionary<string, byte> _changed = new(StringComparer.Ordinal);

    /// <summary>The command-line flags to omit, without dashes.</summary>
    protected abstract ImmutableArray<string> Without { get; }

    public override ImmutableArray<Witness> Witnesses() =>
        [ProcessWitness.Ended, ProcessWitness.Started(StartReason.Restart, WitnessMoment.Injected)];

    protected sealed override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var victim = scene.Node(node);
        if (await victim.ReadSidecarAsync(cancellationToken) is not null)
        {
            scene.Keeper.NothingToTamper(victim, Name, "the cluster is already bootstrapped");
            return null;
        }

        _changed[node] = 0;
        return await ChangedStart.RestartAsync(scene, victim, new StartChange { Without = Without }, cancellationToken) ?? await TryAsync(scene, node, cancellationToken);
    }

    /// <summary>
    /// Runs an optional action while the node lacks its flags. Returns a note for the timeline, or null.
    /// </summary>
    protected virtual Task<string?> TryAsync(FaultScene scene, string node, CancellationToken cancellationToken) => Task.FromResult<string?>(null);

    protected sealed override async Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken) =>
        _changed.TryRemove(node, out _) ? await ChangedStart.RestartAsync(scene, scene.Node(node), new StartChange(), cancellationToken) : null;
}
