using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Mixes.Collisions;

/// <summary>A request template in a race table, which is raced against the table's other requests.</summary>
/// <param name="Request">The request, with the placeholders of <see cref="Round"/>.</param>
/// <param name="Read">The request that shows its effect, unless those of its subject do.</param>
internal sealed record CollisionRow(string Request, string? Read = null)
{
    /// <summary>
    /// Whether the request only reads or waits. Two such requests are never raced against each other.
    /// </summary>
    public bool IsPassive { get; init; }

    /// <summary>The location in the user's race file, or null for a built-in request.</summary>
    public RowOrigin? Origin { get; init; }
}
