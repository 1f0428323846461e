using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Merging;

internal sealed record StoredShard(CampaignFolder Folder, ShardOrigin Origin, CampaignResult Result)
{
    /// <summary>
    /// A digest of the planned runs that identifies copies of an old-format shard. Null for newer shards.
    /// </summary>
    public string? RunsDigest { get; init; }

    /// <summary>The verdict recorded by an older release, which cannot be fully recomputed.</summary>
    public Verdict? Reported { get; init; }
}
