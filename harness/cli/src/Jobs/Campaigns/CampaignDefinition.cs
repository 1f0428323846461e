using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>A campaign's contents, independent of the node and driver that it runs on.</summary>
internal sealed record CampaignDefinition(ImmutableArray<CampaignPart> Parts)
{
    [JsonPropertyName("$schema")]
    public string? Schema { get; init; }

    public string? Description { get; init; }

    /// <summary>
    /// Whether a valid verdict requires the whole campaign. If the budget runs out first, the verdict is unknown.
    /// </summary>
    public bool Complete { get; init; }

    /// <summary>The faults, workloads and steps that may stay untested, in <c>--allow-skip</c> syntax.</summary>
    public ImmutableArray<string> AllowSkip { get; init; } = [];

    /// <summary>Whether the campaign lists more runs than fit, and continues until its budget is spent.</summary>
    public bool OffersChoice { get; init; }

    /// <summary>Whether a campaign file also runs known bugs' scenarios. Defaults to <c>Complete</c>.</summary>
    public bool? KnownScenarios { get; init; }

    /// <summary>Whether the verdict is unknown if any run does not fit the budget.</summary>
    internal bool NeedsEveryRun { get; init; }

    /// <summary>Whether it needs the scenarios of the fixed bugs of encryption.</summary>
    internal bool TestsFixedEncryption { get; init; }

    /// <summary>The swarm plans that take most of a nightly budget; null if it has none.</summary>
    internal SwarmChoice? Swarms { get; init; }

    /// <summary>
    /// Whether to add the reproducing scenario of each known issue that has a workaround, unless the campaign already
    /// lists that scenario.
    /// </summary>
    [JsonIgnore]
    public bool AddsReproductions { get; init; } = true;
}
