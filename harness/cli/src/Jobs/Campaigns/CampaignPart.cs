using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>A part of a campaign: each of its scenarios with each of its seeds, and random plans with each of its workloads, too.</summary>
internal sealed record CampaignPart
{
    /// <summary>What stands for random plans, where a scenario is named.</summary>
    public const string Random = "random";

    /// <summary>Names, paths of scenario files, <c>all</c>, or <c>random</c> and <c>swarm</c> for generated plans; a dash before a name leaves it out.</summary>
    public ImmutableArray<string> Scenarios { get; init; } = [NameChoice.All];

    /// <summary>What clients do in random plans, each alone: names, or <c>all</c>; nothing for the usual mix. Scenarios have a workload of their own.</summary>
    public ImmutableArray<string> Workloads { get; init; } = [];

    public ImmutableArray<ulong> Seeds
    {
        get;
        init => (field, HasSeeds) = (value, true);
    } = [1];

    /// <summary>Whether seeds were given. If not, a scenario file that has a seed uses its own.</summary>
    internal bool HasSeeds { get; private init; }

    /// <summary>Seconds that things go wrong for in a random plan; null for the usual time.</summary>
    public int? TimeLimit { get; init; }

    /// <summary>What goes wrong in a random plan, as <c>--faults</c> takes it or as a list; null for everything.</summary>
    [JsonConverter(typeof(FaultListConverter))]
    public string? Faults { get; init; }

    /// <summary>The workloads that its random plans run together, as <c>--workload</c> takes them.</summary>
    internal string? Mix { get; init; }

    /// <summary>The operations per second of its random plans; null for the usual rate.</summary>
    internal int? Rate { get; init; }

    /// <summary>The Raft groups of its random plans; null for as many as the campaign has.</summary>
    internal int? Groups { get; init; }

    /// <summary>Whether its random plans begin on the previous build.</summary>
    internal bool Upgrades { get; init; }

    /// <summary>Whether the suite chose its faults. Any run of the campaign may then witness them, not only its own.</summary>
    internal bool SharesFaults { get; init; }
}
