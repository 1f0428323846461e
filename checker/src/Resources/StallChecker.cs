using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs.Requests;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Resources;

/// <summary>
/// Measures the longest write gap at each rollout step of a healthy cluster, and reports read or write stalls that
/// machine load cannot explain.
/// </summary>
/// <param name="requestOf">Describes the request of an invocation.</param>
/// <param name="samples">The run's samples, for the load of the machine.</param>
internal sealed class StallChecker(Func<Operation, ClientRequest> requestOf, ImmutableArray<ResourceSample> samples)
    : IChecker
{
    public const string Title = "stalls";

    /// <summary>
    /// The suffix appended to a rollout step's name, or to <see cref="Quiet"/>, to name its service gap counter in
    /// <see cref="CheckResult.Looked"/>.
    /// </summary>
    public const string GapSuffix = "-gap-ms";

    public const string Quiet = "quiet";

    /// <summary>
    /// The name of the counter that reports how many kinds of rollout step were effectively checked for stalls.
    /// </summary>
    public const string Steps = "steps";

    private const long Millisecond = 1_000_000;
    private const long MinStall = 1_000 * Millisecond;
    private const int QuietFactor = 4;

    /// <summary>
    /// The minimum duration and request count at which a pause can be a stall, however long the run's other pauses are.
    /// </summary>
    private const long MinFreeze = 2_000 * Millisecond, FreezeTries = 3;

    /// <summary>
    /// The evidence that nodes had CPU time during a stall: at least <c>MinPromptRequests</c> other requests, 90 % of
    /// them answered within <c>PromptLatency</c>.
    /// </summary>
    private const long MinPromptRequests = 5, PromptLatency = 250 * Millisecond;

    /// <summary>
    /// The tolerance around event times. Followers apply a rollout step after its reply, and polling notices events
    /// late.
    /// </summary>
    private const long Margin = 250 * Millisecond;

    public string Name => Title;

    /// <summary>
    /// Whether to measure pauses in service without reporting them as stalls. Set when rollout steps wait for the
    /// suite's own key service.
    /// </summary>
    public bool OnlyMeasures { get; init; }

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        run = run.Load.IsEmpty ? run with { Load = MachineLoads.Measure(samples) } : run;
        var account = RequestAccount.Of(run, requestOf);
        var (writes, looked) = Check(run, account, writes: true);
        ImmutableArray<Finding> findings = [.. writes, .. Check(run, account, writes: false).Stalls];
        return new CheckResult(Name, findings.IsEmpty ? Verdict.Valid : Verdict.Invalid, findings, looked);
    }

    private (List<Finding> Stalls, ImmutableSortedDictionary<string, long> Looked) Check(
        RunRecord run, RequestAccount account, bool writes)
    {
        var steps = Period.Steps(run.Timeline).Where(step => step.End is not null).ToList();
        var gaps = FindUndisturbed(run, account, writes).ToList();
        var quiet = gaps.Where(gap => !steps.Exists(step => IsAt(gap, step))).Max(gap => (long?)gap.Length);
        var looked = ImmutableSortedDictionary<string, long>.Empty;
        if (quiet is not null)
            looked = looked.Add(Quiet + GapSuffix, quiet.Value / Millisecond);
        var findings = new List<Finding>();
        var unproven = new HashSet<string>(StringComparer.Ordinal) { Quiet + GapSuffix };
        foreach (var gap in gaps)
        {
            var near = steps.FindAll(step => IsAt(gap, step));
            if (near.Exists(step => account.Disturbances.Exists(cause => cause.Overlaps(step.Begin, gap.Begin))))
                continue;
            foreach (var name in near.Select(step => step.Name + GapSuffix))
                looked = looked.SetItem(name, Math.Max(looked.GetValueOrDefault(name), gap.Length / Millisecond));
            if (gap.Length <= MinStall)
                continue;
            var stalled = FindStep(gap, near);
            if (!OnlyMeasures && IsStall(run, account, gap, writes && stalled is not null ? quiet : null))
                findings.Add(Describe(gap, stalled));
            else
                unproven.UnionWith(near.Select(step => step.Name + GapSuffix));
        }

        var checkedSteps = OnlyMeasures || quiet is null ? 0 : looked.Keys.Count(name => !unproven.Contains(name));
        return (findings, looked.Add(Steps, checkedSteps));
    }

    /// <summary>
    /// Returns the service gaps that no fault, election, large upload or legitimate refusal explains. A gap is cut off
    /// where a fault begins.
    /// </summary>
    private static IEnumerable<ServiceGap> FindUndisturbed(RunRecord run, RequestAccount account, bool writes)
    {
        var faults = Period.Faults(run.Timeline).Select(fault => fault.Begin).Append(long.MaxValue).Order().ToList();
        var uploads = account.Attempts.FindAll(attempt => attempt.Request.IsLarge);
        var refused = account.Entries.Where(entry => entry is { Reason: Reason.Lawful, Attempt.HasFailed: true })
            .Select(entry => entry.Attempt.Completion.Index).Concat(run.ExcusedFailures.Keys).ToHashSet();
        return
            from whole in ServiceGap.Find(account.Attempts, writes)
            let fault = faults.Find(begin => begin > whole.Begin)
            let gap = fault < whole.End ? whole with { End = fault - 1 } : whole
            where !account.Disturbances.Exists(cause => cause.Overlaps(gap.Begin, gap.End, Disturbance.Grace))
            where !uploads.Exists(upload => gap.Overlap(upload.Invocation.Time, upload.Completion.Time + Margin) > 0)
            where !gap.Tries.Any(attempt => refused.Contains(attempt.Completion.Index))
            select gap;
    }

    private static bool IsAt(ServiceGap gap, Period step) => gap.Overlap(step.Begin, step.End!.Value + Margin) > 0;

    /// <summary>
    /// Selects the rollout step to blame for a pause in service. Prefers a step that spans most of the pause, then the
    /// last step begun before it.
    /// </summary>
    private static Period? FindStep(ServiceGap gap, List<Period> near)
    {
        var inTime = near.FindAll(step => step.Begin < gap.Begin + Margin);
        var lasting = inTime.Find(step => gap.Overlap(step.Begin, step.End!.Value) * 2 > gap.Length);

        // Writes that resumed only after a fault may have had an outage, which is for other checkers to report.
        var isCutByFault = gap.End < gap.Tries[^1].Completion.Time;
        return lasting is not null || isCutByFault
            ? lasting
            : inTime.FindLast(step => step.Begin <= gap.Begin) ?? inTime.FirstOrDefault();
    }

    /// <summary>
    /// Checks whether a period without successful requests is a stall. Time spent waiting for the disk is subtracted.
    /// CPU pressure raises the allowed length, at most twofold.
    /// </summary>
    /// <param name="quiet">For a gap at a step, the longest gap outside all steps.</param>
    private static bool IsStall(RunRecord run, RequestAccount account, ServiceGap gap, long? quiet)
    {
        var load = Starvation.Measure(run, gap.Begin, gap.End);
        var own = gap.Length - run.Load.Sum(part =>
            Math.Clamp(gap.Overlap(part.Begin, part.End), 0, part.Disk * (part.End - part.Begin)));
        if (own > MinStall * (1 + (load?.Cpu ?? 1)) && own > QuietFactor * quiet)
            return true;
        return own > MinFreeze && gap.Tries.Length >= FreezeTries
            && ((load is not null && Starvation.Find(run, gap.Begin, gap.End) is null) || ServedOthers(account, gap));
    }

    private static bool ServedOthers(RequestAccount account, ServiceGap gap)
    {
        var others = account.Traffic.Between(gap.Begin, gap.End)
            .Where(other => other.Request.Writes != gap.Writes)
            .ToList();
        var prompt = others.Count(other => !other.HasFailed && other.Latency < PromptLatency);
        return prompt >= MinPromptRequests && prompt * 10 >= others.Count * 9;
    }

    private static Finding Describe(ServiceGap gap, Period? step)
    {
        var message = string.Create(
            CultureInfo.InvariantCulture,
            $"No {(gap.Writes ? "write was acknowledged" : "read was answered")} for {gap.Length / 1e9:0.0} s"
            + $"{(step is null ? "" : $" at {step.Name}")}, without a fault or an election.");
        return new Finding(gap.Writes ? ResourceKinds.WritesStalled : ResourceKinds.ReadsStalled, message)
        {
            Time = Math.Max(gap.Begin, step?.Begin ?? 0),
            Variant = step?.Name,
            Operations = [gap.Tries[0].Invocation.Index, gap.Tries[^1].Completion.Index],
        };
    }
}
