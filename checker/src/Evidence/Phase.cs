using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>Names of the rollout's phases (spec §8, fixtures README). The order in which a run reaches them is part of its record.</summary>
internal static class Phase
{
    public const string Phase0 = "phase0";
    public const string Bootstrapped = "bootstrapped";
    public const string Phase1 = "phase1";
    public const string RotatedStorage = "rotated-storage";
    public const string Phase2 = "phase2";
    public const string RotatedRaft = "rotated-raft";

    /// <summary>
    /// The phase in which all older values have been re-encrypted and their cleartext copies compacted away.
    /// </summary>
    public const string Rewritten = "rewritten";

    public static ImmutableArray<string> All { get; } = [Phase0, Bootstrapped, Phase1, RotatedStorage, Phase2, RotatedRaft, Rewritten];

    /// <summary>
    /// Returns the rollout phases that a timeline reached. <c>rewritten</c> counts only if the steps that it requires
    /// had completed, because earlier releases recorded it after any Raft key retirement.
    /// </summary>
    internal static ImmutableArray<string> ListReached(ImmutableArray<RunEvent> timeline) =>
    [
        .. from entry in timeline
           where entry.Kind == RunEventKind.Phase
           where entry.Name != Rewritten || CanBeRewritten(step => timeline.Any(end =>
               end.Name == step && end.Time <= entry.Time && end.Data is RolloutEnded { Result: RolloutResult.Done }))
           select entry.Name,
    ];

    /// <summary>
    /// Checks whether the completed rollout steps enabled both storage and Raft encryption and re-encrypted the old
    /// rows. Each is checked, because a plan may omit any step.
    /// </summary>
    internal static bool CanBeRewritten(Func<string, bool> isDone) =>
        isDone("enable-storage-envelope") && isDone("enable-raft-envelope")
        && (isDone("rewrite-values") || (isDone("rotate-storage") && isDone("retire-storage-key")));
}
