using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Redis.Data;

/// <summary>The value of a Redis key, in a canonical form that is compared by value.</summary>
/// <param name="Type">The name that the TYPE command returns.</param>
/// <param name="Items">A list whose layout depends on the type.</param>
/// <param name="Expiry">When the key expires; null for never.</param>
internal sealed record RedisEntry(string Type, OperationValue Items, TimeRange? Expiry = null)
{
    public const string Text = "string", List = "list", Hash = "hash", Set = "set", SortedSet = "zset";
    public const string Stream = "stream";

    /// <summary>
    /// The amount by which elastickv's stored length is too small, because a removal counted a repeated argument twice.
    /// </summary>
    public long Miscount { get; init; }

    /// <summary>
    /// Whether this entry is only a marker for an emptied collection, which the store may have failed to delete.
    /// </summary>
    public bool IsEmptied => Items.Count == 0;

    public override string ToString() => $"{Type} {Items}{(Expiry is null ? "" : " with a TTL")}";
}
