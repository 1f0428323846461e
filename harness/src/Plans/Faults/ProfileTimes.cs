using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>Scales durations to the measured speed of the node under test. No duration is ever shortened.</summary>
internal static class ProfileTimes
{
    /// <summary>The number of elections to allow for, since a split vote needs a second one.</summary>
    private const double Elections = 2;

    private const double MaxFactor = 5;

    /// <summary>The election time that the fault durations of random plans assume.</summary>
    private static readonly TimeSpan PlannedElection = TimeSpan.FromSeconds(6);

    /// <summary>Returns a timeout long enough for an election, and at least <paramref name="least"/>.</summary>
    public static TimeSpan ElectionTimeout(this NodeProfile profile, TimeSpan least) =>
        profile.ElectionTime * Elections > least ? profile.ElectionTime * Elections : least;

    /// <summary>Lengthens a random plan's fault duration up to fivefold for a node with slow elections.</summary>
    internal static TimeSpan FaultLength(this NodeProfile profile, TimeSpan planned) =>
        planned * Math.Clamp(profile.ElectionTime / PlannedElection, 1, MaxFactor);

    /// <summary>Lengthens a swarm plan's duration up to twofold for a node with slow elections.</summary>
    internal static TimeSpan SwarmLength(this NodeProfile profile, TimeSpan planned) =>
        planned * Math.Clamp(profile.ElectionTime / TimeSpan.FromSeconds(2), 1, 2);
}
