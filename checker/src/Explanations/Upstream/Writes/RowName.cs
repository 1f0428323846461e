using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Explanations.Writes;

/// <summary>
/// A simplified <see cref="RowKey"/> for known-issue rules, in which most bookkeeping rows share one family and an
/// empty name.
/// </summary>
/// <param name="Family">What the row holds.</param>
/// <param name="Name">The client's key, item, object or queue.</param>
/// <param name="Part">The member, field or position within it.</param>
internal readonly record struct RowName(RowFamily Family, string Name, string Part = "")
{
    /// <summary>Whether the row holds what a client wrote.</summary>
    public bool IsData => Family >= RowFamily.RedisString;

    public bool IsRedisData => Family is >= RowFamily.RedisString and <= RowFamily.Score;

    /// <summary>Whether the row is a list item or stream entry, so that each append creates a new row.</summary>
    public bool IsSlot => Family is RowFamily.ListItem or RowFamily.StreamEntry;

    public static RowName Of(Mutation row) =>
        RowKey.Parse(row.Key) is { Family: >= RowFamily.Size } key && key.Split() is var (name, part)
            ? new RowName(key.Family, name, part)
            : new RowName(RowFamily.Other, "");

    /// <summary>
    /// Returns the client key that a row belongs to, even for a bookkeeping row such as an expiry or collection header.
    /// </summary>
    public static string OwnerOf(string key) => RowKey.Parse(key).Owner;

    public static string? TableOf(string key) => RowKey.Parse(key).Table;

    public static bool IsFence(string key) => Is(key, RowFamily.Fence);

    public static bool Is(string key, RowFamily family) => RowKey.Parse(key).Family == family;
}
