using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>Names of the rollout's phases (spec §8, fixtures README). The order in which a run reaches them is part of its record.</summary>
public static class Phase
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
    /// Returns the phases that a timeline reached. It drops an unproven <c>rewritten</c> phase, which earlier releases
    /// recorded after any raft key retirement.
    /// </summary>
    internal static ImmutableArray<string> ListReached(ImmutableArray<RunEvent> timeline) =>
    [
        .. from entry in timeline
           where entry.Kind == RunEventKind.Phase
           where entry.Name != Rewritten || CanBeRewritten(step => timeline.Any(end =>
               end.Name == step && end.Time <= entry.Time && end.Data is RolloutEnded { Result: RolloutResult.Done }))
           select entry.Name,
    ];

    /// <summary>Whether both envelopes are on and the old rows were rewritten. A plan may leave out any step.</summary>
    internal static bool CanBeRewritten(Func<string, bool> isDone) =>
        isDone("enable-storage-envelope") && isDone("enable-raft-envelope")
        && (isDone("rewrite-values") || (isDone("rotate-storage") && isDone("retire-storage-key")));
}
