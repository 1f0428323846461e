using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>One run of a campaign, before it is carried out.</summary>
/// <param name="Name">The scenario, or what stands for random plans.</param>
/// <param name="Driver">How its nodes are started.</param>
/// <param name="Plan">What is done.</param>
/// <param name="Command">What a person types to do the same again.</param>
public sealed record CampaignRun(string Name, string Driver, Plan Plan, string Command)
{
    /// <summary>Unique in a campaign, and the same whenever it is planned again: what was recorded is known by it.</summary>
    public string Id => $"{Subject} seed {Plan.Seed}";

    /// <summary>The same for every seed.</summary>
    public string Subject => $"{Name} {(Plan.Settings.Workload.Contains(',') ? "mixed" : Plan.Settings.Workload)} {Driver}";

    /// <summary>Whether it is one of the user's scenarios, which a nightly runs first.</summary>
    internal bool IsFromFile { get; init; }
}
