namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>A named factory of campaign definitions, either built in or read from a file.</summary>
/// <param name="For">Creates the definition from a planner and the total budget of all machines.</param>
internal sealed record CampaignSource(string Name, Func<CampaignPlanner, TimeSpan, CampaignDefinition> For)
{
    /// <summary>
    /// Whether the node's capabilities must be probed, because the runs or the verdict depend on them.
    /// </summary>
    public bool NeedsProbe { get; init; }
}
