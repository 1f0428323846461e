using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Clusters.Points;

/// <summary>A request that a node kill itself, and what has come of it.</summary>
/// <param name="at">The node dies before whichever of these it reaches.</param>
/// <param name="hit">At which hit of any of them, from 1.</param>
internal sealed class PointKill(ImmutableArray<Point> at, int hit = 1)
{
    public ImmutableArray<Point> At => at;

    public int Hit => hit;

    /// <summary>Where it dies once more while it starts again.</summary>
    public ImmutableArray<Point> Then { get; init; } = [];

    public bool CutsPower { get; init; }

    /// <summary>The point of the first kill, once the supervisor has seen it.</summary>
    public Point? Fired { get; set; }
}
