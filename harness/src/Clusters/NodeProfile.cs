using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters.Features;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>What the build under test supports and how fast it is, probed and measured before the plan runs.</summary>
internal sealed record NodeProfile
{
    /// <summary>The default profile before measurement: a fast node that implements every call.</summary>
    public static NodeProfile Assumed { get; } = new();

    /// <summary>How long the cluster may need to replace a lost leader.</summary>
    public TimeSpan ElectionTime { get; init; } = TimeSpan.FromSeconds(0.6);

    /// <summary>How long an uncontended write through the leader takes.</summary>
    public TimeSpan WriteLatency { get; init; } = TimeSpan.FromMilliseconds(5);

    /// <summary>The admin calls that cannot be made, by the suite's names, such as <c>RewrapDEKs</c>.</summary>
    public ImmutableSortedSet<string> UnimplementedCalls { get; init; } = [];

    /// <summary>The flags that the node's <c>--help</c> lists, without dashes. Empty if it was not probed.</summary>
    public ImmutableSortedSet<string> Flags { get; init; } = [];

    internal FeatureSurvey Features { get; init; } = FeatureSurvey.Empty;

    /// <summary>
    /// A timeout for a call that may go through Raft: <paramref name="least"/> for a fast node, and up to 30 s for one
    /// whose elections or writes are slow.
    /// </summary>
    public TimeSpan ScaleTimeout(TimeSpan least)
    {
        const int Writes = 100;
        const double MostSeconds = 30;
        var needed = Math.Max(ElectionTime.TotalSeconds, WriteLatency.TotalSeconds * Writes);
        return TimeSpan.FromSeconds(Math.Max(least.TotalSeconds, Math.Min(needed, MostSeconds)));
    }
}
