namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Where a campaign comes from.</summary>
/// <param name="Name">For people.</param>
/// <param name="For">What it is made of on one subject, with so much time for it on all machines together.</param>
internal sealed record CampaignSource(string Name, Func<CampaignPlanner, TimeSpan, CampaignDefinition> For)
{
    /// <summary>Whether its runs or its verdict depend on what the node supports.</summary>
    public bool NeedsProbe { get; init; }
}
