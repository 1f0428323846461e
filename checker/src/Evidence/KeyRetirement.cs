using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>
/// Detects rollout steps that retire a data key (spec §9), which removes it from every sidecar and from the writer
/// registry.
/// </summary>
internal static class KeyRetirement
{
    /// <summary>The name prefix of key retirement steps.</summary>
    public const string Step = "retire-";

    /// <summary>
    /// Checks whether the run attempted a key retirement that the nodes support, so that a key may be gone.
    /// </summary>
    public static bool IsIn(IReadOnlyCollection<RunEvent> timeline) => timeline
        .Any(begun => begun.Kind == RunEventKind.RolloutBegin && begun.Name.StartsWith(Step, StringComparison.Ordinal) && !timeline.Any(end => IsUnavailable(end, begun.Name)));

    private static bool IsUnavailable(RunEvent end, string step) =>
        end.Name == step && end.Data is RolloutEnded { Result: RolloutResult.Unsupported };
}
