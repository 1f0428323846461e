using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Witnesses;

/// <summary>Confirms that a fault actually stopped, paused or started its target processes.</summary>
internal static class ProcessWitness
{
    public static Witness Ended { get; } = Witness.Of(WitnessMoment.Injected, ObserveEnd);

    /// <summary>Confirms that each target process exited before the fault was healed.</summary>
    public static Witness EndedMeanwhile { get; } = Witness.Of(WitnessMoment.Healed, ObserveEnd);

    /// <summary>Confirms that each target exited on SIGTERM. An unclean exit only adds a caveat.</summary>
    public static Witness Terminated { get; } = Witness.Of(WitnessMoment.Injected, trace => ObserveEnd(trace) with
    {
        Caveat = trace.Nodes.Select(node => node.LastExit).FirstOrDefault(exit => exit is { IsOrderly: false }) is { } exit
            ? $"graceful shutdown: the node exited on SIGTERM with status {exit.ExitCode}, "
                + "so this tested the same as kill"
            : null,
    });

    public static Witness Paused { get; } = Witness.Of(
        WitnessMoment.Injected,
        trace =>
            OnEveryNode(trace, node => node.State == NodeState.Paused, "the process was paused", "was not paused"));

    /// <summary>Confirms that each target exited at its crash point before the fault was healed.</summary>
    public static Witness ExitedAtCrashPoint { get; } = Witness.Of(WitnessMoment.Healed, trace => OnEveryNode(
        trace,
        node => trace.Events.Any(happened => happened.Nodes.Contains(node.Id) && happened is
        { Name: StartReason.KillSwitch, Data: NodeStarted { Result: StartResult.Refused } }
            or { Name: ExitReason.Excused, Data: NodeExited }),
        "it exited at its crash point",
        "did not reach its crash point"));

    /// <summary>Creates a check that each target was started for the given reason, successfully or not.</summary>
    /// <param name="reason">One of <see cref="StartReason"/>.</param>
    /// <param name="moment">When to check.</param>
    public static Witness Started(string reason, WitnessMoment moment) => Witness.Of(moment, trace => OnEveryNode(
        trace,
        node => Starts(trace, node).Any(start => start.Reason == reason),
        $"it was started ({reason})",
        $"was not started ({reason})"));

    /// <summary>
    /// Creates a check that each target was started with an invalid configuration. A refusal does not count if the node
    /// also refuses the corrected start.
    /// </summary>
    /// <param name="reason">One of <see cref="StartReason"/>.</param>
    public static Witness Misstarted(string reason) => Witness.Of(WitnessMoment.Healed, trace =>
    {
        var observations = trace.Nodes.Select(node => ObserveMisstart(trace, node, reason)).ToList();
        return observations.Find(observation => observation.Outcome != FaultOutcome.Witnessed) ?? observations[0];
    });

    /// <summary>Returns a positive observation if a condition holds on all of the fault's targets.</summary>
    /// <param name="seen">The message on success.</param>
    /// <param name="missing">The message on failure, appended to the node's id.</param>
    public static Observation OnEveryNode(FaultTrace trace, Func<INode, bool> holds, string seen, string missing) =>
        trace.Nodes.FirstOrDefault(node => !holds(node)) is { } node
            ? Observation.Missing($"{node.Id} {missing}")
            : Observation.Seen(seen);

    private static Observation ObserveEnd(FaultTrace trace) =>
        OnEveryNode(trace, trace.HasEnded, "the process exited", "did not exit");

    private static Observation ObserveMisstart(FaultTrace trace, INode node, string reason)
    {
        var starts = Starts(trace, node).SkipWhile(start => start.Reason != reason).ToList();
        if (starts.Count == 0)
            return Observation.Missing($"{node.Id} was not started ({reason})");
        if (starts[0].Result != StartResult.Refused)
            return Observation.Seen($"it did not refuse to start ({reason})");
        return starts.Find(start => start.Reason != reason) is { Reason: not null, Result: StartResult.Refused }
            ? Observation.Missing(
                $"{node.Id} also refused to start after the fault was undone, so its refusal proves nothing")
            : Observation.Seen($"it refused to start ({reason})");
    }

    private static IEnumerable<(string Reason, StartResult Result)> Starts(FaultTrace trace, INode node) =>
        from happened in trace.Events
        where happened.Nodes.Contains(node.Id)
        let start = happened.Data as NodeStarted
        where start is not null
        select (happened.Name, start.Result);
}
