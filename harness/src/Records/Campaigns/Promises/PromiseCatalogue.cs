using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

/// <summary>All externally observable guarantees of the specification.</summary>
internal static class PromiseCatalogue
{
    public const string UncheckedTitle = "What no run checks";

    public static ImmutableArray<Promise> All { get; } =
    [
        .. DataPromises.All,
        .. StartPromises.All,
        .. AdminPromises.All,
        AnswerPromise.Unchanged,
        .. CostPromises.All,
    ];

    public static ImmutableArray<string> Ids { get; } = [.. All.Select(promise => promise.Id)];

    /// <summary>The guarantees that the suite does not check, each with the reason.</summary>
    public static ImmutableArray<string> Unchecked { get; } =
    [
        "A failed rotation leaves no key in memory (D-150): not visible from outside.",
        "The write counter stops before it overflows (D-133), and keys rotate after 90 days: no run lasts that long.",
        "Keys that a node makes are unpredictable: not visible from outside.",
        "No metric reveals the sizes of values (D-38): this needs a review of the metrics.",
        "No unkeyed digest of a value is on a disk: only the SHA-256 of a value or of a stored string is searched for.",
        "The snapshots' folder is synced after a rename: power losses use ext4, where any later sync can commit it.",
        "A file system that cannot sync a directory is refused (D-83): the suite has no such file system.",
        "The KEK is removed from the environment (D-100): the suite does not read a node's memory.",
        "A node warns 256 restarts before its epoch is used up: elastickv and the reference node lack this warning.",
        "An old binary does not take encrypted rows for deletions (D-28): no run has a build from before encryption.",
        "The capability check verifies which node answered (D-44): no run lets one node answer for another.",
        "An entry with an unknown sub-tag or purpose halts the node (D-153): no run writes such an entry.",
        "A large bootstrap does not stall the cluster (D-154): no run has that many members.",
        "The admin API authenticates its callers (D-188): the suite calls it without credentials.",
        "The command backup verify checks a backup: no run calls it.",
    ];
}
