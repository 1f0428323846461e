using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Decides whether a rewrap or a retirement that was meant to come too early really did. The faults that make it unsafe
/// may have been skipped or may have failed.
/// </summary>
internal static class EarlyCalls
{
    public const string Rewrap = "a rewrap under a KEK that not every node has";
    public const string Retirement = "a retirement of the key that old values are sealed under";

    public static bool IsHarmless(RunRecord run, RunEvent call, ImmutableArray<Period> faults)
    {
        var before = run.Timeline.Where(entry => entry.Time <= call.Time).ToList();
        var members = before.Where(entry => entry.Kind == RunEventKind.NodeStart).SelectMany(entry => entry.Nodes)
            .Where(node => !IsRemoved(before, node)).ToHashSet(StringComparer.Ordinal);
        return call switch
        {
            { Data: AdminReplied { IsHarmless: true } } => true,

            // A leader without the next KEK cannot wrap keys under it.
            { Name: Rewrap, Nodes: [var leader] } =>
                !HasNextKek(leader) || (members.Count > 0 && members.All(HasNextKek)),

            // The design retires a key only once every member has confirmed that it holds no value under it.
            { Name: Retirement } => IsFirstKeyUnused(before) && !faults.Any(fault =>
                fault.Covers(call.Time) && fault.Name != "learner" && !fault.Does(FaultActions.CallsAdmin)
                && members.Overlaps(fault.Nodes)),
            _ => false,
        };

        bool HasNextKek(string node) => KekRotation.HasNextKek(run, node, call.Time);
    }

    private static bool IsRemoved(List<RunEvent> events, string node) =>
        events.FindLast(entry => entry.Data is MembershipChanged { Failure: null } && entry.Nodes.Contains(node))?.Data
            is MembershipChanged { Role: MemberRole.Removed };

    /// <summary>Whether the first storage key was replaced and its values rewritten, but it still exists.</summary>
    private static bool IsFirstKeyUnused(List<RunEvent> events)
    {
        var steps = events.Where(entry => entry.Data is RolloutEnded { Result: RolloutResult.Done })
            .Select(entry => entry.Name).SkipWhile(step => step != "rotate-storage").ToList();
        return steps.Contains("rewrite-values") && !steps.Contains("retire-storage-key");
    }
}
