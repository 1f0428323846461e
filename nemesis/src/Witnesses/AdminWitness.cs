using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Witnesses;

/// <summary>
/// Checks that a fault's invalid admin calls were actually accepted or rejected, rather than left unanswered.
/// </summary>
internal static class AdminWitness
{
    /// <summary>
    /// Confirms that the leader responded to an invalid admin call. A "not leader" error does not count.
    /// </summary>
    public static Witness LeaderReplied { get; } = Witness.Of(
        WitnessMoment.Injected,
        trace => Observe(trace, reply =>
            reply.Message?.Contains(ErrorTexts.NotLeader, StringComparison.OrdinalIgnoreCase) != true));

    public static Witness FollowerReplied { get; } = Witness.Of(WitnessMoment.Injected, trace => Observe(trace, _ => true));

    private static Observation Observe(FaultTrace trace, Func<AdminReplied, bool> isToThePoint)
    {
        var replies = trace.Events.Select(happened => happened.Data).OfType<AdminReplied>().ToList();
        var decided = replies.Count(reply => reply.Result != AdminResult.Silent && !IsUnimplemented(reply) && isToThePoint(reply));
        if (decided > 0)
            return Observation.Seen($"invalid calls that got a response: {decided}");
        if (replies.Exists(IsUnimplemented))
            return new Observation(FaultOutcome.Unsupported, "the node returns gRPC Unimplemented for the call");
        return Observation.Missing(
            replies is [.., var last]
                ? $"the call was neither accepted nor rejected on its merits ({last.Describe()})"
                : "no call was sent");
    }

    private static bool IsUnimplemented(AdminReplied reply) => reply.Status == nameof(GrpcStatus.Unimplemented);
}
