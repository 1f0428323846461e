using System.Collections.Immutable;

namespace Elastickv.Jepsen.Workloads.Mixes.Collisions;

/// <summary>An initial data state and the requests that are raced pairwise from it.</summary>
/// <param name="Name">Part of the names of its keys and pairs.</param>
/// <param name="Setup">The requests that lead to the state.</param>
/// <param name="Rows">The requests that are paired.</param>
/// <param name="After">The requests that show the result.</param>
internal sealed record CollisionSubject(
    string Name, ImmutableArray<string> Setup, ImmutableArray<CollisionRow> Rows, ImmutableArray<string> After)
{
    /// <summary>
    /// The name prefix of races that create and delete a table, queue or bucket. Only these races accept "not found" as
    /// a valid result.
    /// </summary>
    public const string Lifecycle = "lifecycle";

    /// <summary>Whether the second request of a pair has the two keys exchanged.</summary>
    public bool IsCrossed { get; init; }

    /// <summary>Whether the two keys are in different Raft groups, if there are several.</summary>
    public bool SpansGroups { get; init; }

    /// <summary>Checks whether a table, queue or bucket name belongs to a race that creates and deletes it.</summary>
    public static bool IsLifecycle(string? name) => name?.Contains($"-{Lifecycle}", StringComparison.Ordinal) == true;
}
