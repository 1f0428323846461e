using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Merging;

/// <summary>A campaign folder that has been read.</summary>
internal sealed record StoredShard(CampaignFolder Folder, ShardOrigin Origin, CampaignResult Result)
{
    /// <summary>The same in every folder that holds this shard of this campaign, if the origin does not ensure that.</summary>
    public string? RunsDigest { get; init; }

    /// <summary>The verdict that an earlier version gave it, which cannot be computed again in full.</summary>
    public Verdict? Reported { get; init; }
}
