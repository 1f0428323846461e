using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>Relates a halt in a node's log to the fault that made writes to its disk fail.</summary>
internal static class FailedWrites
{
    private const long Second = 1_000_000_000;

    /// <summary>
    /// Returns the disk fault that explains a node's halt, or null. The fault must be active at the time and affect a
    /// file named in the halt message.
    /// </summary>
    private static Period? FindFault(RunRecord run, Finding halt) => Period.Faults(run.Timeline).LastOrDefault(fault =>
        fault.Does(FaultActions.FailsWrites) && fault.Nodes.Contains(halt.Node ?? "")
        && halt.Time is { } time && fault.Covers(time, Second)
        && halt.Message.Split(' ', ':', '"', '\'').Select(Places.Of).Any(place =>
            fault.FailingPlace is { } failing ? place == failing : place != Place.Other));

    /// <summary>
    /// Checks whether a halt was caused by a fault that fails disk writes, and the node was restarted before the fault
    /// ended.
    /// </summary>
    public static bool Allow(RunRecord run, Finding halt) => FindFault(run, halt) is { } fault
        && run.Timeline.Any(entry => entry.Kind == RunEventKind.NodeStart && entry.Nodes.Contains(halt.Node!)
            && entry.Time >= halt.Time - Second && fault.Covers(entry.Time));
}
