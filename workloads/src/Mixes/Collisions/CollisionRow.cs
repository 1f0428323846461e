using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Mixes.Collisions;

/// <summary>One kind of request that can be half of a pair.</summary>
/// <param name="Request">The request, with the placeholders of <see cref="Round"/>.</param>
/// <param name="Read">The request that shows its effect, unless those of its subject do.</param>
internal sealed record CollisionRow(string Request, string? Read = null)
{
    /// <summary>Whether it reads or waits, so that it is only paired with a request that does not.</summary>
    public bool IsPassive { get; init; }

    /// <summary>Null for a shipped row.</summary>
    public RowOrigin? Origin { get; init; }
}
