using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Mixes.Collisions;

/// <summary>The protocol-specific functions for building and validating racing requests.</summary>
/// <param name="Protocol">Its name in the tables.</param>
/// <param name="Create">
/// Makes an operation from the name of its keys, a request, and the function that gives each placeholder's text.
/// </param>
/// <param name="Check">
/// Throws a <see cref="FormatException"/> if the model could not check a request that a user adds to a subject.
/// </param>
internal sealed record CollisionTable(
    string Protocol,
    Func<string, string, Func<string, string>, Invocation> Create,
    Action<CollisionSubject, string> Check)
{
    /// <summary>The categories of edge-case key names that the protocol does not allow.</summary>
    public ImmutableArray<string> IllegalNames { get; init; } = [];

    /// <summary>Extracts from a reply the value to substitute for the <c>${receipt}</c> placeholder.</summary>
    public Func<Completion, string?> FindReceipt { get; init; } = _ => null;
}
