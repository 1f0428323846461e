using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Mixes.Collisions;

/// <summary>The requests of one protocol that are released against each other.</summary>
/// <param name="Subjects">What they meet on.</param>
/// <param name="Create">
/// Makes an operation from the name of its keys, a request, and the function that gives each placeholder's text.
/// </param>
internal sealed record CollisionTable(
    ImmutableArray<CollisionSubject> Subjects, Func<string, string, Func<string, string>, Invocation> Create)
{
    /// <summary>The kinds of names that the protocol does not allow.</summary>
    public ImmutableArray<string> IllegalNames { get; init; } = [];

    /// <summary>Finds the text of <c>${receipt}</c> in a reply.</summary>
    public Func<Completion, string?> FindReceipt { get; init; } = _ => null;
}
