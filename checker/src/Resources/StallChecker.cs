using System.Collections.Immutable;
using System.ComponentModel;
using System.Globalization;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Resources;

/// <summary>
/// Measures the longest gap in writes at each rollout step of a healthy cluster, and asks whether it is far longer
/// than those of quiet time and than the machine's load can explain.
/// </summary>
/// <param name="requestOf">Describes the request of an invocation.</param>
/// <param name="samples">The run's samples, for the load of the machine.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class StallChecker(Func<Operation, ClientRequest> requestOf, ImmutableArray<ResourceSample> samples)
    : IChecker
{
    public const string Title = "stalls";

    /// <summary>Follows the name of a step, or <see cref="Quiet"/>, in <see cref="CheckResult.Looked"/>.</summary>
    public const string GapSuffix = "-gap-ms";

    public const string Quiet = "quiet";

    /// <summary>The count of the kinds of steps at which a stall would have been reported.</summary>
    public const string Steps = "steps";

    private const long Millisecond = 1_000_000;
    private const long MinStall = 1_000 * Millisecond;
    private const int QuietFactor = 4;

    /// <summary>Followers apply a step after its reply, and polling sees an election late.</summary>
    private const long Margin = 250 * Millisecond;

    public string Name => Title;

    /// <summary>Whether gaps are only measured, because the steps wait for the suite's own key service.</summary>
    public bool OnlyMeasures { get; init; }

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var attempts = Attempt.Pair(run.History, requestOf);
        var healthy = new HealthyTime(run, attempts);
        var steps = Period.Steps(run.Timeline).Where(step => step.End is not null).ToList();
        var gaps = FindUndisturbed(run, attempts, healthy).ToLookup(gap => steps.Exists(step => IsAt(gap, step)));
        var quiet = gaps[false].Max(gap => (long?)gap.Length);
        var looked = ImmutableSortedDictionary<string, long>.Empty;
        if (quiet is not null)
            looked = looked.Add(Quiet + GapSuffix, quiet.Value / Millisecond);
        var findings = new List<Finding>();
        var unproven = new HashSet<string>(StringComparer.Ordinal) { Quiet + GapSuffix };
        foreach (var gap in gaps[true])
        {
            var near = steps.FindAll(step => IsAt(gap, step) && IsHealthy(healthy, step.Begin, gap.End));
            foreach (var name in near.Select(step => step.Name + GapSuffix))
                looked = looked.SetItem(name, Math.Max(looked.GetValueOrDefault(name), gap.Length / Millisecond));
            if (!OnlyMeasures && quiet is { } usual && IsStall(gap, usual) && FindStep(gap, near) is { } stalled)
                findings.Add(Describe(gap, stalled, usual));
            else if (gap.Length > MinStall)
                unproven.UnionWith(near.Select(step => step.Name + GapSuffix));
        }

        var checkedSteps = OnlyMeasures || quiet is null ? 0 : looked.Keys.Count(name => !unproven.Contains(name));
        looked = looked.Add(Steps, checkedSteps);
        return new CheckResult(Name, findings.Count == 0 ? Verdict.Valid : Verdict.Invalid, [.. findings], looked);
    }

    /// <summary>The gaps under one leader. If a fault begins in a gap, the part before it counts.</summary>
    private static IEnumerable<WriteGap> FindUndisturbed(RunRecord run, List<Attempt> attempts, HealthyTime healthy)
    {
        var faults = Period.Faults(run.Timeline).Select(fault => fault.Begin).Append(long.MaxValue).Order().ToList();
        var changes = run.Timeline.Where(Leadership.IsChange).Select(change => change.Time).ToList();
        var uploads = attempts.FindAll(attempt => attempt.Request is { Writes: true, IsLarge: true });
        return
            from whole in WriteGap.Find(attempts)
            let fault = faults.Find(begin => begin > whole.Begin)
            let gap = whole with { End = Math.Min(whole.End, fault) }
            where IsHealthy(healthy, gap.Begin, gap.End)
            where !changes.Exists(time => time > gap.Begin && time < Math.Min(gap.End + Margin, fault))
            where !uploads.Exists(upload => gap.Overlap(upload.Invocation.Time, upload.Completion.Time + Margin) > 0)
            where !gap.Tries.Any(attempt => run.ExcusedFailures.Contains(attempt.Completion.Index))
            select gap;
    }

    private static bool IsHealthy(HealthyTime healthy, long begin, long end) =>
        healthy.Between(begin, end) >= end - begin;

    private static bool IsAt(WriteGap gap, Period step) => gap.Overlap(step.Begin, step.End!.Value + Margin) > 0;

    /// <summary>Of steps in quick succession, the one that lasted, or else the last before the gap.</summary>
    private static Period? FindStep(WriteGap gap, List<Period> near)
    {
        var inTime = near.FindAll(step => step.Begin < gap.Begin + Margin);
        var lasting = inTime.Find(step => gap.Overlap(step.Begin, step.End!.Value) * 2 > gap.Length);

        // Writes that resumed only after a fault may have had an outage, which is for other checkers to report.
        var isCutByFault = gap.End < gap.Tries[^1].Completion.Time;
        return lasting is not null || isCutByFault
            ? lasting
            : inTime.FindLast(step => step.Begin <= gap.Begin) ?? inTime.FirstOrDefault();
    }

    /// <summary>Busy processors double the limit at most, and time spent waiting for a disk does not count.</summary>
    private bool IsStall(WriteGap gap, long quiet)
    {
        if (gap.Length <= MinStall)
            return false;
        var busy = FindPressure(gap, sample => sample.CpuPressureSeconds) / gap.Length ?? 1;
        var own = gap.Length - (FindPressure(gap, sample => sample.IoPressureSeconds) ?? 0);
        return own > Math.Max(MinStall * (1 + busy), QuietFactor * quiet);
    }

    /// <summary>The most that the machine can have waited within a gap; null if the kernel does not tell.</summary>
    private double? FindPressure(WriteGap gap, Func<ResourceSample, double?> total)
    {
        var known = samples.Where(sample => total(sample) is not null).ToList();
        var waits = known.Zip(known.Skip(1), (before, after) =>
            Math.Min((total(after) - total(before))!.Value * 1e9, gap.Overlap(before.Time, after.Time)));
        return known.Count < 2 ? null : waits.Where(wait => wait > 0).Sum();
    }

    private static Finding Describe(WriteGap gap, Period step, long quiet)
    {
        var message = string.Create(
            CultureInfo.InvariantCulture,
            $"No write was acknowledged for {gap.Length / 1e9:0.0} s at {step.Name}, without a fault or an election. "
            + $"The longest gap in quiet time was {quiet / Millisecond} ms.");
        return new Finding(ResourceKinds.WritesStalled, message)
        {
            Time = Math.Max(gap.Begin, step.Begin),
            Variant = step.Name,
            Operations = [gap.Tries[0].Invocation.Index, gap.Tries[^1].Completion.Index],
        };
    }
}
