using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>The campaign journal's record of a finished run.</summary>
/// <param name="Id">See <see cref="CampaignRun.Id"/>.</param>
/// <param name="Seconds">The duration, including the checks.</param>
/// <param name="Folder">Where it is stored; null if it failed.</param>
/// <param name="Error">Why the run or its checks could not complete; null if they did.</param>
internal sealed record CampaignEntry(string Id, double Seconds, string? Folder, string? Error)
{
    /// <summary>Whether the run outlasted a deadline. It then has no verdict, and no retry clears that.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool GivenUp { get; init; }
}
