using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>Scales durations to the measured speed of the node under test. No duration is ever shortened.</summary>
public static class ProfileTimes
{
    /// <summary>A split vote needs a second election.</summary>
    private const double Elections = 2;

    private const double MaxFactor = 5;

    /// <summary>The election time up to which the lengths of faults in random plans are long enough.</summary>
    private static readonly TimeSpan PlannedElection = TimeSpan.FromSeconds(6);

    /// <summary>The timeout of a wait that may include an election, and is at least <paramref name="least"/>.</summary>
    public static TimeSpan ElectionTimeout(this NodeProfile profile, TimeSpan least) =>
        profile.ElectionTime * Elections > least ? profile.ElectionTime * Elections : least;

    /// <summary>How long a fault of a random plan lasts that was planned for <paramref name="planned"/>.</summary>
    internal static TimeSpan FaultLength(this NodeProfile profile, TimeSpan planned) =>
        planned * Math.Clamp(profile.ElectionTime / PlannedElection, 1, MaxFactor);

    /// <summary>Swarm plans are timed for short elections. A node with slow ones gets up to twice as long.</summary>
    internal static TimeSpan SwarmLength(this NodeProfile profile, TimeSpan planned) =>
        planned * Math.Clamp(profile.ElectionTime / TimeSpan.FromSeconds(2), 1, 2);
}
