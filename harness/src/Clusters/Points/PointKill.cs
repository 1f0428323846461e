using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Clusters.Points;

/// <summary>A request that a node kill itself at an instrumentation point, and its outcome.</summary>
/// <param name="at">The points that trigger the kill.</param>
/// <param name="hit">The hit that triggers it, counted from 1 over all these points.</param>
internal sealed class PointKill(ImmutableArray<Point> at, int hit = 1)
{
    public ImmutableArray<Point> At => at;

    public int Hit => hit;

    /// <summary>The points at which the node is killed again during its restart.</summary>
    public ImmutableArray<Point> Then { get; init; } = [];

    public bool CutsPower { get; init; }

    /// <summary>The point of the first kill, once the supervisor has seen it.</summary>
    public Point? Fired { get; set; }
}
