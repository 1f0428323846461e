using System.Text.Json.Serialization;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Tests.Fakes;

/// <summary>A fault with a parameter that stops no node, and in fact does nothing.</summary>
internal sealed record FakeDelay : Fault
{
    internal override FaultDescription Description => new()
    {
        Name = "delay",
        Group = "links",
        Summary = "Bytes are late.",
        Traits = (Lags ? FaultTraits.ForcesSnapshot : FaultTraits.None),
    };

    [JsonRequired]
    public TimeSpan By { get; init; }

    /// <summary>Whether it claims that its nodes get a snapshot.</summary>
    internal bool Lags { get; init; }

    public override Obstacle? ObstacleOn(MachineAbilities machine) => machine.Delays ? null : new Obstacle("nothing can be late", "buy a slower cable");

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [FaultTarget.Leader], By = chance.Seconds(0.1, 0.2) }, chance.Seconds(1, 2));

    public override Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken) => Task.FromResult<string?>(null);

    public override Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken) => Task.FromResult<string?>(null);
}
