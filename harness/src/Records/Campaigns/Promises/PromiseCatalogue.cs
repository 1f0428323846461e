using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

/// <summary>Every promise of the specification that can be seen from outside.</summary>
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

    /// <summary>The promises that have no row, each with the reason.</summary>
    public static ImmutableArray<string> Unchecked { get; } =
    [
        "A failed rotation leaves no key in memory (D-150): not visible from outside.",
        "The write counter stops before it overflows (D-133), and keys rotate after 90 days: no run lasts that long.",
        "Keys that a node makes are unpredictable: not visible from outside.",
        "No metric reveals the sizes of values (D-38): this needs a review of the metrics.",
        "A file system that cannot sync a directory is refused (D-83): the suite has no such file system.",
        "The KEK is removed from the environment (D-100): the suite does not read a node's memory.",
    ];
}
