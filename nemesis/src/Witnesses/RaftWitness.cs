using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Witnesses;

/// <summary>
/// Confirms a fault's effect on leadership, snapshots or membership, waiting for up to two elections.
/// </summary>
internal static class RaftWitness
{
    private const int LeastToElect = 3;

    private static readonly TimeSpan LeastTimeout = TimeSpan.FromSeconds(6);
    private static readonly TimeSpan AskTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// Confirms that a node other than the fault's targets became leader. Healing waits for that election, up to a
    /// timeout.
    /// </summary>
    public static Witness OtherLeaderElected { get; } = new(WitnessMoment.BeforeHealing, (trace, stop) =>
        trace.Scene.Cluster.Nodes.Count < LeastToElect
            ? Task.FromResult(Observation.Seen("too few nodes remain to elect a leader"))
            : ObserveLeaderAsync(trace, isTarget: false, stop));

    public static Witness HandedOver { get; } =
        new(WitnessMoment.Injected, (trace, stop) => ObserveLeaderAsync(trace, isTarget: false, stop));

    public static Witness LeadsAgain { get; } =
        new(WitnessMoment.Healed, (trace, stop) => ObserveLeaderAsync(trace, isTarget: true, stop));

    public static Witness SnapshotInstalled { get; } = Witness.Of(WitnessMoment.Healed, trace =>
        trace.Events.Select(happened => happened.Data).OfType<SnapshotInstalled>().FirstOrDefault() is { } snapshot
            ? Observation.Seen($"a snapshot up to entry {snapshot.Index} was installed")
            : Observation.Missing("no snapshot was installed"));

    /// <summary>Confirms that the leader lists every target as a voter after healing.</summary>
    public static Witness Rejoined { get; } = new(WitnessMoment.Healed, async (trace, stop) =>
        await Repeat.UntilAsync(token => AreVotersAsync(trace, token), PollInterval, Timeout(trace), trace.Scene.Time, stop)
            ? Observation.Seen("it is a voter again")
            : Observation.Missing("it did not become a voter again"));

    private static TimeSpan Timeout(FaultTrace trace) => trace.Scene.Profile.ElectionTimeout(LeastTimeout);

    private static async Task<Observation> ObserveLeaderAsync(FaultTrace trace, bool isTarget, CancellationToken stop)
    {
        var leader = await Repeat.UntilAsync(
            token => trace.Scene.Control.FindLeaderAsync(AskTimeout, token), WillDo, PollInterval, Timeout(trace), trace.Scene.Time, stop);
        return WillDo(leader)
            ? Observation.Seen($"{leader!.Id} {(isTarget ? "regained leadership" : "was then the leader")}")
            : Observation.Missing(isTarget ? "it did not regain leadership" : "no other node became leader");

        bool WillDo(INode? node) => node is not null && trace.Fault.Nodes.Contains(node.Id) == isTarget;
    }

    private static async Task<bool> AreVotersAsync(FaultTrace trace, CancellationToken cancellationToken)
    {
        try
        {
            if (await trace.Scene.Control.FindLeaderAsync(AskTimeout, cancellationToken) is not { } leader)
                return false;
            var members = await trace.Scene.Control.GetMembersAsync(leader, AskTimeout, cancellationToken);
            return trace.Fault.Nodes.All(id => members.Any(member => member.Id == id && !member.IsLearner));
        }
        catch (GrpcException)
        {
            return false;
        }
    }
}
