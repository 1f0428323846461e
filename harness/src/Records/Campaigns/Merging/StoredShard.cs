using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Merging;

/// <summary>A campaign folder that has been read.</summary>
internal sealed record StoredShard(CampaignFolder Folder, ShardOrigin Origin, CampaignResult Result)
{
    /// <summary>A digest of the planned runs, used to match copies of an old-format shard; otherwise null.</summary>
    public string? RunsDigest { get; init; }

    /// <summary>The verdict recorded by an older release, which cannot be fully recomputed.</summary>
    public Verdict? Reported { get; init; }
}
