using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Links;

/// <summary>A fault of the links between its nodes and all others. Clients stay connected to everyone.</summary>
public abstract record LinkFault : Fault
{
    public override string Group => "network";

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

    /// <summary>Makes every link between the nodes and all others slow, both ways.</summary>
    /// <param name="scene">Where it happens.</param>
    /// <param name="delay">How late every byte is.</param>
    /// <param name="bytesPerSecond">How many get through; 0 for as many as there are.</param>
    /// <param name="cancellationToken">Ends it.</param>
    protected async Task SlowAsync(FaultScene scene, TimeSpan delay, int bytesPerSecond, CancellationToken cancellationToken)
    {
        foreach (var (inside, outside) in scene.Border(Nodes))
        {
            await scene.NetworkOf(this).SlowAsync(inside, outside, delay, bytesPerSecond, cancellationToken);
            await scene.NetworkOf(this).SlowAsync(outside, inside, delay, bytesPerSecond, cancellationToken);
        }
    }
}
