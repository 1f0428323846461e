using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>
/// A group of campaign runs: every combination of its scenarios and seeds and, for random plans, workloads.
/// </summary>
internal sealed record CampaignPart
{
    /// <summary>The scenario name that selects random plans.</summary>
    public const string Random = "random";

    /// <summary>Names, paths of scenario files, <c>all</c>, or <c>random</c> and <c>swarm</c> for generated plans; a dash before a name leaves it out.</summary>
    public ImmutableArray<string> Scenarios { get; init; } = [NameChoice.All];

    /// <summary>
    /// The workloads that each get their own random plan: names or <c>all</c>. Empty means the default mix. Scenarios
    /// ignore this.
    /// </summary>
    public ImmutableArray<string> Workloads { get; init; } = [];

    public ImmutableArray<ulong> Seeds
    {
        get;
        init => (field, HasSeeds) = (value, true);
    } = [1];

    /// <summary>Whether seeds were given. If not, a scenario file that has a seed uses its own.</summary>
    internal bool HasSeeds { get; private init; }

    /// <summary>The duration of fault injection in a random plan, in seconds; null for the default.</summary>
    public int? TimeLimit { get; init; }

    /// <summary>The faults of a random plan, in <c>--faults</c> syntax or as a JSON list; null for all.</summary>
    [JsonConverter(typeof(FaultListConverter))]
    public string? Faults { get; init; }

    /// <summary>The workloads that its random plans run together, as <c>--workload</c> takes them.</summary>
    internal string? Mix { get; init; }

    /// <summary>The operations per second of its random plans; null for the usual rate.</summary>
    internal int? Rate { get; init; }

    /// <summary>The Raft groups of its random plans; null for as many as the campaign has.</summary>
    internal int? Groups { get; init; }

    /// <summary>Whether its runs only fill idle time.</summary>
    internal bool IsSpare { get; init; }

    /// <summary>Whether its random plans begin on the previous build.</summary>
    internal bool Upgrades { get; init; }

    /// <summary>
    /// Whether a fault counts as tested once any run of the campaign tests it. Set if the suite, not the user, chose
    /// the faults.
    /// </summary>
    internal bool SharesFaults { get; init; }
}
