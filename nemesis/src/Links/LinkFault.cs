using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Links;

/// <summary>
/// Base class for faults on the links between the targets and the other nodes. Client connections are unaffected.
/// </summary>
internal abstract record LinkFault : Fault
{
    /// <summary>Undoes this fault on every link between the nodes and all others, both ways.</summary>
    public override async Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        foreach (var (inside, outside) in scene.Border(Nodes))
        {
            await scene.NetworkOf(this).HealAsync(inside, outside, cancellationToken);
            await scene.NetworkOf(this).HealAsync(outside, inside, cancellationToken);
        }

        return null;
    }

    /// <summary>
    /// Adds latency or a bandwidth limit, in both directions, between the targets and the other nodes.
    /// </summary>
    /// <param name="bytesPerSecond">The bandwidth limit; 0 for none.</param>
    protected async Task SlowAsync(FaultScene scene, TimeSpan delay, int bytesPerSecond, CancellationToken cancellationToken)
    {
        foreach (var (inside, outside) in scene.Border(Nodes))
        {
            await scene.NetworkOf(this).SlowAsync(inside, outside, delay, bytesPerSecond, cancellationToken);
            await scene.NetworkOf(this).SlowAsync(outside, inside, delay, bytesPerSecond, cancellationToken);
        }
    }
}
