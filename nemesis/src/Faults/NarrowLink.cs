using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Links;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Limits the bandwidth of a node's links, so that heartbeats queue behind entries and snapshots.</summary>
internal sealed record NarrowLink : LinkFault
{
    internal override FaultDescription Description => new()
    {
        Name = "narrow-link",
        Group = FaultGroup.Network,
        Summary = "Limits the bandwidth between a node and its peers to a few kilobytes per second.",
        Traits = FaultTraits.Sporadic,
    };

    /// <summary>The bandwidth limit, applied to each direction separately.</summary>
    [JsonRequired]
    public int BytesPerSecond
    {
        get;
        init => field = value > 0 ? value : throw new PlanException("bytes per second must be 1 or more.");
    }

    public override ImmutableArray<Witness> Witnesses() => [LinkWitness.Delayed];

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.AnyNode()], BytesPerSecond = 2_000 + chance.Random.Next(30_000) }, chance.Seconds(2, 4));

    public override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        await SlowAsync(scene, TimeSpan.Zero, BytesPerSecond, cancellationToken);
        return string.Create(CultureInfo.InvariantCulture, $"{BytesPerSecond} bytes/s in each direction");
    }
}
