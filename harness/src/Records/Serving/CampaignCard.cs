using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <summary>A campaign's entry in the <c>serve</c> web UI.</summary>
/// <param name="Id">Its folder in the store, <c>campaigns/&lt;time&gt;</c>.</param>
/// <param name="Name">The campaign's name, such as <c>nightly</c>.</param>
/// <param name="Shard">The shard, such as <c>2/4</c>; empty for a merge.</param>
/// <param name="Started">When its first run began.</param>
/// <param name="IsOver">Whether it is done; one that was cut off goes on with the same command.</param>
/// <param name="Runs">Its runs, in the order of time.</param>
internal sealed record CampaignCard(string Id, string Name, string Shard, DateTimeOffset Started, bool IsOver, ImmutableArray<CampaignCard.Run> Runs)
{
    /// <summary>The campaign's result; null until its reports are written.</summary>
    [JsonInclude]
    internal CampaignCardResult? Result { get; init; }

    /// <summary>Says which of the campaign's files cannot be read; null if all can.</summary>
    public string? Damage { get; init; }

    /// <summary>One run in a campaign's web UI entry.</summary>
    /// <param name="Name">Scenario, workload, driver and seed.</param>
    /// <param name="Seconds">How long it took, with its verdict.</param>
    /// <param name="Id">Its folder in the store; null if the suite failed to carry it out.</param>
    /// <param name="Verdict">As <c>verdict.json</c> spells it; null if there is none.</param>
    /// <param name="Error">Why it failed.</param>
    public sealed record Run(string Name, double Seconds, string? Id, string? Verdict, string? Error)
    {
        /// <summary>
        /// The run's verdict after excusing accepted known issues, or <c>untested</c>. Defaults to <c>Verdict</c>.
        /// </summary>
        public string? Outcome { get => field ?? Verdict; init; }
    }
}
