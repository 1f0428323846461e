using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>Steps that end a key (spec §9): every node's sidecar loses it, and its writer registry all rows under it.</summary>
public static class KeyRetirement
{
    /// <summary>What the names of such steps begin with.</summary>
    public const string Step = "retire-";

    /// <summary>Whether a run tried to end a key of nodes that can do so, and one may be gone.</summary>
    public static bool IsIn(IReadOnlyCollection<RunEvent> timeline) => timeline
        .Any(begun => begun.Kind == RunEventKind.RolloutBegin && begun.Name.StartsWith(Step, StringComparison.Ordinal) && !timeline.Any(end => IsUnavailable(end, begun.Name)));

    private static bool IsUnavailable(RunEvent end, string step) =>
        end.Name == step && end.Data is RolloutEnded { Result: RolloutResult.Unsupported };
}
