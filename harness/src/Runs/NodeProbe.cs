using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Clusters.Local;

namespace Elastickv.Jepsen.Harness.Runs;

/// <summary>
/// Probes the features and speed of a started cluster that has no encryption keys yet. Writes one Redis key and briefly
/// isolates one follower, without changing the leader.
/// </summary>
internal static class NodeProbe
{
    private const int Writes = 5;
    private const int MinNodesToIsolateOne = 3;

    /// <summary>
    /// The factor that converts one observed election timeout, random in [T, 2T), into an estimate of 2T.
    /// </summary>
    private const double LongestPerDraw = 1.5;

    /// <summary>The calls that a build may lack. None of them changes a cluster that has no keys.</summary>
    private static readonly ImmutableArray<string> OptionalCalls =
        ["ResyncSidecar", Feature.RewrapCall, Feature.RewriteCall, Feature.RetireCall, "VerifyStore"];

    private static readonly TimeSpan LeaderLimit = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan WriteLimit = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan FollowLimit = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan ElectionLimit = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(25);

    /// <summary>
    /// Probes the cluster. Values that cannot be measured keep the defaults of <see cref="NodeProfile.Assumed"/>.
    /// </summary>
    public static Task<NodeProfile> ProbeAsync(
        ICluster cluster,
        IClusterControl control,
        TimeProvider time,
        CancellationToken cancellationToken) =>
        ProbeAsync(cluster, control, new NodeTuning(), earlier: null, time, cancellationToken);

    /// <summary>Finds a build's flags, calls and features, without timing it. A timeout proves nothing.</summary>
    public static async Task<NodeProfile> SurveyAsync(
        ICluster cluster, IClusterControl control, CancellationToken cancellationToken)
    {
        if (cluster.Nodes.FirstOrDefault(node => node.State == NodeState.Running) is not { } node)
            return new() { Flags = cluster.Flags };
        var answers = await Task.WhenAll(
            OptionalCalls.Select(call => control.ImplementsAsync(node, call, LeaderLimit, cancellationToken)));
        var implemented = OptionalCalls.Where((_, index) => answers[index]).ToList();
        var survey = FeatureSurvey.Take(
            cluster.Abilities.Features,
            cluster.Flags,
            [
                .. implemented.Select(Feature.FindByCall).OfType<Feature>(),
                .. await OfflineTools.ListAsync(cluster.Abilities, cancellationToken),
            ],
            await control.DescribeAsync(node, LeaderLimit, cancellationToken));
        return new()
        {
            Flags = cluster.Flags,
            UnimplementedCalls = OptionalCalls.Except(implemented, StringComparer.Ordinal)
                .Concat(survey.Lacks.Keys.Select(feature => feature.Call).OfType<string>())
                .ToImmutableSortedSet(StringComparer.Ordinal),
            Features = survey,
        };
    }

    /// <param name="tuning">How the nodes were started. A build may ignore its election timeout.</param>
    /// <param name="earlier">What other runs have measured on this build.</param>
    internal static async Task<NodeProfile> ProbeAsync(
        ICluster cluster, IClusterControl control, NodeTuning tuning, ElectionTimes? earlier, TimeProvider time,
        CancellationToken cancellationToken)
    {
        var start = time.GetTimestamp();
        var leader = await control.FindLeaderAsync(LeaderLimit, cancellationToken);
        var firstElection = time.GetElapsedTime(start);
        var profile = await SurveyAsync(cluster, control, cancellationToken);
        if (leader is null)
            return profile;
        var latency = await TimeWritesAsync(control, leader, time, cancellationToken);
        profile = profile with { WriteLatency = latency ?? profile.WriteLatency };
        if (earlier?.Find(tuning) is { } known)
            return profile with { ElectionTime = known };
        var draw = await TimeElectionTimeoutAsync(cluster, control, time, cancellationToken);
        var election = EstimateElectionTime(draw ?? firstElection, tuning.ElectionTimeout);
        if (draw is not null)
            earlier?.Add(tuning, election);
        return profile with { ElectionTime = election };
    }

    /// <summary>
    /// Estimates the longest election time from one observed timeout. Returns twice the configured timeout if the
    /// observation is consistent with it.
    /// </summary>
    internal static TimeSpan EstimateElectionTime(TimeSpan draw, TimeSpan? requestedTimeout)
    {
        const double NoiseSeconds = 0.5;
        if (requestedTimeout * 2 is { } longest && draw.TotalSeconds <= longest.TotalSeconds + NoiseSeconds)
            return longest;
        var tenths = Math.Ceiling(Math.Max(draw.TotalSeconds * LongestPerDraw, NodeProfile.Assumed.ElectionTime.TotalSeconds) * 10);
        return TimeSpan.FromMilliseconds(tenths * 100);
    }

    /// <summary>
    /// Returns the median latency of several writes, since the first is slow, or null if none succeeds. Retries,
    /// because a new leader may briefly refuse writes.
    /// </summary>
    private static async Task<TimeSpan?> TimeWritesAsync(
        IClusterControl control,
        INode leader,
        TimeProvider time,
        CancellationToken cancellationToken)
    {
        var times = new List<TimeSpan>();
        await Repeat.UntilAsync(
            async stop =>
            {
                if (await control.TimeWriteAsync(leader, WriteLimit, stop) is { } took)
                    times.Add(took);
                return times.Count == Writes;
            },
            Pause,
            WriteLimit,
            time,
            cancellationToken);
        return times.Count == 0 ? null : times.Order().ElementAt((times.Count - 1) / 2);
    }

    /// <summary>
    /// Measures an election timeout by isolating a follower. Returns null if the cluster cannot spare one or the
    /// measurement fails.
    /// </summary>
    private static async Task<TimeSpan?> TimeElectionTimeoutAsync(
        ICluster cluster, IClusterControl control, TimeProvider time, CancellationToken cancellationToken)
    {
        var running = cluster.Nodes.Where(node => node.State == NodeState.Running).ToList();
        if (running.Count < Math.Max(MinNodesToIsolateOne, cluster.Nodes.Count)
            || await control.FindLeaderAsync(RequestTimeout, cancellationToken) is not { } leader)
        {
            return null;
        }

        var follower = running.Last(node => node.Id != leader.Id);
        if (!await WaitAsync(follows: true, RequestTimeout))
            return null;
        await cluster.Network.SetIsolatedAsync(follower.Id, isIsolated: true, CancellationToken.None);
        var start = time.GetTimestamp();
        TimeSpan? draw;
        try
        {
            draw = await WaitAsync(follows: false, ElectionLimit) ? time.GetElapsedTime(start) : null;
        }
        finally
        {
            await cluster.Network.SetIsolatedAsync(follower.Id, isIsolated: false, CancellationToken.None);
        }

        await WaitAsync(follows: true, FollowLimit);
        return draw;

        Task<bool> WaitAsync(bool follows, TimeSpan limit) => Repeat.UntilAsync(
            async stop => (await control.FindPositionAsync(follower, RequestTimeout, stop))?.Follows == follows,
            Pause,
            limit,
            time,
            cancellationToken);
    }
}
