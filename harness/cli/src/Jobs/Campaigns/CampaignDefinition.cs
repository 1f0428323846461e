using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>What a campaign is made of, before it is known what it runs on.</summary>
/// <param name="Parts">Everything that is run.</param>
internal sealed record CampaignDefinition(ImmutableArray<CampaignPart> Parts)
{
    [JsonPropertyName("$schema")]
    public string? Schema { get; init; }

    public string? Description { get; init; }

    /// <summary>Whether its verdict speaks for all of it: if the budget did not suffice, it is unknown.</summary>
    public bool Complete { get; init; }

    /// <summary>The names of what may stay untested, as <c>--allow-skip</c> takes them.</summary>
    public ImmutableArray<string> AllowSkip { get; init; } = [];

    /// <summary>Whether there is more than can be done, so that it goes on until its budget is spent.</summary>
    public bool OffersChoice { get; init; }

    /// <summary>Whether a file also runs the scenarios of known bugs. By default, only a complete one does.</summary>
    public bool? KnownScenarios { get; init; }

    /// <summary>Whether it is unknown if the budget leaves out a run.</summary>
    internal bool NeedsEveryRun { get; init; }

    /// <summary>The swarm plans that take most of a nightly budget; null if it has none.</summary>
    internal SwarmChoice? Swarms { get; init; }

    /// <summary>Whether the scenario of each avoided known issue is added if the parts lack it.</summary>
    [JsonIgnore]
    public bool AddsReproductions { get; init; } = true;
}
