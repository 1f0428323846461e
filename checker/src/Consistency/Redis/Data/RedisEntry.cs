using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Redis.Data;

/// <summary>The value of a key. Equal contents have equal entries.</summary>
/// <param name="Type">As TYPE names it.</param>
/// <param name="Items">A list whose layout depends on the type.</param>
/// <param name="Expiry">When the key expires; null for never.</param>
internal sealed record RedisEntry(string Type, OperationValue Items, TimeRange? Expiry = null)
{
    public const string Text = "string", List = "list", Hash = "hash", Set = "set", SortedSet = "zset";
    public const string Stream = "stream";

    /// <summary>By how much the stored length is too small, after a name was counted twice.</summary>
    public long Miscount { get; init; }

    /// <summary>Whether it only marks a collection that was emptied, which a store may have failed to delete.</summary>
    public bool IsEmptied => Items.Count == 0;

    public override string ToString() => $"{Type} {Items}{(Expiry is null ? "" : " with a TTL")}";
}
