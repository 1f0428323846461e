using System.Collections.Immutable;

namespace Elastickv.Jepsen.Workloads.Mixes.Collisions;

/// <summary>A state of some data, and the requests that can conflict in it. Every two of them are a pair.</summary>
/// <param name="Name">Part of the names of its keys and pairs.</param>
/// <param name="Setup">The requests that lead to the state.</param>
/// <param name="Rows">The requests that are paired.</param>
/// <param name="After">The requests that show the result.</param>
internal sealed record CollisionSubject(
    string Name, ImmutableArray<string> Setup, ImmutableArray<CollisionRow> Rows, ImmutableArray<string> After)
{
    /// <summary>
    /// Begins the names of the subjects that create and delete a table, queue or bucket. Only for those is it an
    /// answer, and not an error, that the table, queue or bucket is missing.
    /// </summary>
    public const string Lifecycle = "lifecycle";

    /// <summary>Whether the second request of a pair has the two keys exchanged.</summary>
    public bool IsCrossed { get; init; }

    /// <summary>Whether the two keys are in different Raft groups, if there are several.</summary>
    public bool SpansGroups { get; init; }

    /// <summary>Whether a table, queue or bucket of this name belongs to such a subject.</summary>
    public static bool IsLifecycle(string? name) => name?.Contains($"-{Lifecycle}", StringComparison.Ordinal) == true;
}
