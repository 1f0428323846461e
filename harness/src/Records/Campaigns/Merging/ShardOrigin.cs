namespace Elastickv.Jepsen.Harness.Records.Campaigns.Merging;

/// <summary>Identifies the shard in a folder and the campaign to which it belongs.</summary>
/// <param name="Shared">Values that must match across shards, keyed by display name.</param>
internal sealed record ShardOrigin(Shard Shard, IReadOnlyDictionary<string, string> Shared);
