using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>
/// Tells which nodes were given the next KEK. The design rewraps under a node's current KEK, so nothing about the next
/// one can be demanded of a node that never got it.
/// </summary>
internal static class KekRotation
{
    public const string Fault = "new-kek", Step = "rewrap-keys";

    public static bool HasNextKek(RunRecord run, string node, long time) => run.Timeline.Any(entry =>
        entry is { Name: Fault, Data: FaultEnded } && entry.Time <= time && entry.Nodes.Contains(node));

    /// <summary>Checks whether a rewrap at this time had to use the next KEK, whichever node led.</summary>
    public static bool IsPrepared(RunRecord run, long time) =>
        !run.Nodes.IsEmpty && run.Nodes.All(node => HasNextKek(run, node, time));
}
