using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Records.Shrinking;

/// <summary>
/// Generates smaller candidates for a plan, most aggressive first, since an early success saves the most time.
/// </summary>
internal static class Reductions
{
    private const int LeastRate = 50;

    /// <summary>The minimum fault duration. Nodes may not notice shorter faults.</summary>
    private static readonly TimeSpan LeastDelay = TimeSpan.FromSeconds(0.3);

    /// <summary>The initial period in which clients write unencrypted values.</summary>
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(1.5);

    /// <param name="shown">When the failure appeared, relative to the workload's start; null if unknown.</param>
    public static IEnumerable<Plan> Of(Plan plan, TimeSpan? shown)
    {
        var all = LastFaults(plan, shown).Select(fewer => WithoutCaptures(RemoveStartTimes(fewer)))
            .Append(WithoutCaptures(RemoveStartTimes(plan)))
            .Append(RemoveStartTimes(plan))
            .Append(HalveStartTimes(plan))
            .Concat(WithoutParts(plan))
            .Concat(LastFaults(plan, shown))
            .Concat(LessRollout(plan))
            .Append(WithoutCaptures(plan))
            .Append(ShorterFaults(plan))
            .Concat(FewerClients(plan));
        return FewerPoints(plan).Concat(all.Select(Fit)
            .Where(smaller => PlanSize.Of(smaller) != PlanSize.Of(plan) || smaller.Steps.Length < plan.Steps.Length));
    }

    /// <summary>
    /// Generates plans that drop half of a fault's instrumentation points, then a quarter, for races that need two
    /// delays.
    /// </summary>
    private static IEnumerable<Plan> FewerPoints(Plan plan) =>
        from step in plan.Steps.OfType<FaultBeginStep>()
        let fault = step.Fault as IHasPoints
        where fault is { At.Length: > 1 }
        from parts in (int[])[2, 4]
        from left in fault.At.Chunk((fault.At.Length + parts - 1) / parts)
        let kept = fault.At.RemoveRange(left, StringComparer.Ordinal)
        where !kept.IsEmpty
        select plan with { Steps = plan.Steps.Replace(step, step with { Fault = fault.Narrow(kept) }) };

    /// <summary>
    /// Generates a plan without faults, then plans with only the last 1, 2, 4, … faults before the failure.
    /// </summary>
    private static IEnumerable<Plan> LastFaults(Plan plan, TimeSpan? shown)
    {
        var times = PlanTimes.Of(plan);
        var faults = Faults(plan);
        var suspects = faults.Where(id => shown is null || times[id] <= shown).Reverse().ToImmutableArray();
        if (!faults.IsEmpty)
            yield return Keep(plan, []);
        for (var count = 1; count < faults.Length && count <= suspects.Length; count *= 2)
            yield return Keep(plan, suspects[..count]);
    }

    /// <summary>
    /// Generates delta-debugging candidates that omit each half of the faults, then each quarter, down to single
    /// faults.
    /// </summary>
    private static IEnumerable<Plan> WithoutParts(Plan plan)
    {
        var faults = Faults(plan);
        for (var size = faults.Length / 2; size >= 1; size /= 2)
        {
            for (var first = 0; first < faults.Length; first += size)
                yield return Keep(plan, [.. faults[..first], .. faults[Math.Min(first + size, faults.Length)..]]);
        }
    }

    private static ImmutableArray<string> Faults(Plan plan) => [.. plan.Steps.OfType<FaultBeginStep>().Select(step => step.Id)];

    private static Plan Keep(Plan plan, ImmutableArray<string> kept) => PlanCut.WithoutFaults(plan, Faults(plan).Except(kept).ToHashSet(StringComparer.Ordinal));

    /// <summary>
    /// Generates plans with each proper prefix of the rollout, since every step needs the earlier ones.
    /// </summary>
    private static IEnumerable<Plan> LessRollout(Plan plan)
    {
        var steps = plan.Steps.OfType<RolloutStep>().Select(step => step.Id).ToImmutableArray();
        for (var kept = 0; kept < steps.Length; kept++)
            yield return PlanCut.Without(plan, step => step is RolloutStep && steps.IndexOf(step.Id) >= kept);
    }

    private static Plan WithoutCaptures(Plan plan) => PlanCut.Without(plan, step => step is CaptureStep);

    private static Plan RemoveStartTimes(Plan plan) => plan with { Steps = [.. plan.Steps.Select(step => step with { When = step.When with { At = null } })] };

    /// <summary>Halves the absolute start times after the warm-up.</summary>
    private static Plan HalveStartTimes(Plan plan) => plan with
    {
        Steps =
        [
            .. plan.Steps.Select(step =>
                step.When.At > WarmUp
                    ? step with { When = step.When with { At = RoundToMilliseconds(step.When.At.Value / 2) } }
                    : step),
        ],
    };

    private static Plan ShorterFaults(Plan plan) => plan with
    {
        Steps =
        [
            .. plan.Steps.Select(step =>
                step is FaultEndStep && step.When.Delay / 2 >= LeastDelay
                    ? step with { When = step.When with { Delay = RoundToMilliseconds(step.When.Delay / 2) } }
                    : step),
        ],
    };

    private static IEnumerable<Plan> FewerClients(Plan plan)
    {
        var (clients, rate) = (plan.Settings.Concurrency, plan.Settings.Rate);
        yield return plan with { Settings = plan.Settings with { Concurrency = Math.Min(clients, plan.Settings.Nodes), Rate = Math.Min(rate, LeastRate) } };
        if (clients > plan.Settings.Nodes)
            yield return plan with { Settings = plan.Settings with { Concurrency = Math.Max(plan.Settings.Nodes, clients / 2) } };
        if (rate > LeastRate)
            yield return plan with { Settings = plan.Settings with { Rate = Math.Max(LeastRate, rate / 2) } };
    }

    /// <summary>
    /// Makes initial steps wait for the warm-up, and lowers the time limit to twice the estimated duration plus 5 s.
    /// </summary>
    private static Plan Fit(Plan plan)
    {
        var warm = plan with { Steps = [.. plan.Steps.Select(step => step.When is { At: null, Entries: 0 } && !step.When.Awaited.Any() ? step with { When = step.When with { At = WarmUp } } : step)] };
        var limit = TimeSpan.FromSeconds(Math.Ceiling((PlanTimes.Estimate(warm).TotalSeconds * 2) + 5));
        return limit < warm.Settings.TimeLimit ? warm with { Settings = warm.Settings with { TimeLimit = limit } } : warm;
    }

    /// <summary>Rounds to whole milliseconds, the precision of plan files.</summary>
    private static TimeSpan RoundToMilliseconds(TimeSpan time) => TimeSpan.FromMilliseconds(Math.Round(time.TotalMilliseconds));
}
