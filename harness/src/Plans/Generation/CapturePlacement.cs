using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans.Generation;

/// <summary>
/// Chooses the faults during which disks are captured, without changing step times. A fault that forces a snapshot
/// comes first. Next is one fault per phase from the key bootstrap on, then the least-captured kinds.
/// </summary>
internal static class CapturePlacement
{
    private static readonly int Bootstrapped = RolloutAction.InOrder.IndexOf(RolloutAction.Bootstrap) + 1;

    /// <summary>Inserts a capture step after the injection of each chosen fault.</summary>
    /// <param name="captures">The maximum number of captures.</param>
    /// <param name="wanted">The faults that are chosen first.</param>
    public static ImmutableArray<Step> Add(
        ImmutableArray<Step> steps, int captures, params IEnumerable<string?> wanted)
    {
        var lag = steps.OfType<FaultBeginStep>().LastOrDefault(step => step.Fault.ForcesSnapshot)?.Id;
        var chosen = wanted.Append(lag).OfType<string>().Take(captures).ToHashSet(StringComparer.Ordinal);
        chosen.UnionWith(Choose(Candidates(steps).FindAll(candidate => !chosen.Contains(candidate.Fault)), captures - chosen.Count));
        var plan = new PlanBuilder();
        foreach (var step in steps)
        {
            var id = plan.Add(step);
            if (step is FaultBeginStep begin && chosen.Contains(id))
                plan.Capture(id, new Trigger { After = [id] }, $"{id}-{begin.Fault.Name}");
        }

        return plan.Steps;
    }

    private static HashSet<string> Choose(List<Candidate> candidates, int captures)
    {
        var chosen = new List<Candidate>();
        for (var phase = Bootstrapped; phase <= RolloutAction.InOrder.Length; phase++)
            Take(candidates.Where(candidate => candidate.Phase == phase));
        while (Take(candidates))
        {
        }

        return [.. chosen.Select(candidate => candidate.Fault)];

        bool Take(IEnumerable<Candidate> among)
        {
            var best = among.Except(chosen).MinBy(candidate => chosen.Count(other => other.Name == candidate.Name));
            if (best is null || chosen.Count == captures)
                return false;
            chosen.Add(best);
            return true;
        }
    }

    private static List<Candidate> Candidates(ImmutableArray<Step> steps)
    {
        var candidates = new List<Candidate>();
        var taken = new List<string>();
        foreach (var step in steps)
        {
            if (step is RolloutStep action)
                taken.Add(action.Id);
            else if (step is FaultBeginStep fault && fault.Fault is { StopsNodes: true, ForgesFiles: false })
                candidates.Add(new Candidate(fault.Id, fault.Fault.Name, taken.Count(id => id != fault.When.During)));
        }

        return candidates;
    }

    /// <summary>A node-stopping fault during which disks could be captured.</summary>
    /// <param name="Fault">Its id.</param>
    /// <param name="Phase">The number of rollout steps completed before it, excluding one that it overlaps.</param>
    private sealed record Candidate(string Fault, string Name, int Phase);
}
