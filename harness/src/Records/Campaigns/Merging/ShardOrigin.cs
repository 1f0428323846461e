namespace Elastickv.Jepsen.Harness.Records.Campaigns.Merging;

/// <summary>Which part of which campaign a folder holds.</summary>
/// <param name="Shard">The part.</param>
/// <param name="Shared">What is the same in all shards of the campaign, by a name that a message can use.</param>
internal sealed record ShardOrigin(Shard Shard, IReadOnlyDictionary<string, string> Shared);
