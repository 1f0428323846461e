using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>
/// Groups findings by a signature text, so that each bug is reported as one cause. Rules move a finding to another
/// group if that group's bug explains it better.
/// </summary>
internal static class CauseFinder
{
    /// <summary>
    /// The uncertainty of a log line's time, in nanoseconds. Timestamps have whole seconds, and their offset from the
    /// run's clock is approximate.
    /// </summary>
    internal const long LogPrecision = 3_000_000_000;

    /// <summary>The names of all failure modes that the cause of a violation can have.</summary>
    public static ImmutableSortedSet<string> Mechanisms => MechanismCatalogue.Names;

    /// <summary>
    /// Returns the causes of a run's violations, ordered by their first evidence. Without violations, returns the
    /// reasons why the run was inconclusive.
    /// </summary>
    /// <param name="nameOf">Names the request that an invocation sends, such as <c>SCAN</c>.</param>
    /// <param name="includesHalt">Selects the logged halts that count as findings; null for all.</param>
    public static ImmutableArray<Cause> Find(
        RunRecord run, ImmutableArray<CheckResult> results, Func<Operation, string>? nameOf = null,
        Predicate<Finding>? includesHalt = null)
    {
        nameOf ??= RequestKind.Of;
        includesHalt ??= _ => true;
        var clues = results
            .SelectMany(result => result.Findings.Select(finding =>
                new Clue(run, result.Checker, finding, result.Verdict == Verdict.Invalid && !finding.IsDoubt)))
            .ToList();
        var logs = new NodeLogs(run);
        clues.AddRange(
            from halt in FindHalts(run, logs, results)
            where includesHalt(halt)
            select new Clue(run, "", halt, isViolation: true) { IsAdded = true });
        FollowDetails(clues);
        var damage = new DamageRules(run, logs, clues);
        damage.Apply();
        ImplicationRules.ApplyToDisks(clues);
        new ClientRules(run, clues).Apply();
        damage.ApplyToClients();
        ImplicationRules.ApplyToClients(clues);
        OutageRules.Apply(run, clues);
        if (clues.Find(clue => clue.Finding.Kind is StoreFull.Note or StoreFull.ShortageNote) is { } full)
            clues.FindAll(clue => !clue.IsViolation).ForEach(clue => clue.Follow(full));

        var groups = clues.GroupBy(clue => (clue.Signature, clue.Diagnosis)).Select(group => group.ToList()).ToList();
        var violations = groups.FindAll(group => group.Exists(clue => clue.IsViolation));
        var builder = new CauseBuilder(run, nameOf);
        return
        [
            .. (violations.Count > 0 ? violations : groups)
                .Select(group => builder.Build(group) with { Parts = Split(group) })
                .OrderBy(cause => cause.Time ?? long.MaxValue),
        ];
    }

    private static ImmutableArray<CausePart> Split(List<Clue> clues) =>
    [
        .. from clue in clues
           where clue.IsViolation && (!clue.IsAdded || clue.Mechanism.Scope == MechanismScope.Node)
           where clue.Finding is not { IsRemainder: true, File: null, Operations.IsEmpty: true }
           group clue by (Signature: Signatures.Of(clue.Mechanism, clue.Finding), clue.Checker) into same
           let isTimed = same.All(clue => clue.Time is not null && clue.Finding.Capture is null)
           select new CausePart(same.Key.Signature, same.Key.Checker, same.Count())
           {
               Violations = same.Sum(clue => clue.Finding.Weight),
               Nodes = same.Any(clue => clue.Finding.Node is null)
                   ? []
                   : [.. same.Select(clue => clue.Finding.Node!).Distinct(StringComparer.Ordinal)],
               From = isTimed ? same.Min(clue => clue.Time) : null,
               Until = isTimed ? same.Max(clue => clue.Time) : null,
               Messages = [.. same.Select(clue => clue.Finding.Message)],
               Truncated = same.Any(clue => clue.Finding is { IsRemainder: true, Capture: null }),
           },
    ];

    /// <summary>
    /// Lists each finding that only summarizes or counts others under a detailed finding of the same checker.
    /// </summary>
    private static void FollowDetails(List<Clue> clues)
    {
        foreach (var summary in clues.Where(clue =>
            clue.IsViolation && clue.Finding is { File: null, Key: null, Variant: null, Operations.IsEmpty: true }))
        {
            var detail = clues.Find(other =>
                other.IsViolation && other.Checker == summary.Checker && (summary.Finding.Kind == HistoryKinds.NotConsistent
                ? other.Finding.Kind != summary.Finding.Kind
                : other.Finding.Kind == summary.Finding.Kind && other.Node == summary.Node && other.Finding.File is not null));
            if (detail is not null)
                summary.SumUp(detail);
        }
    }

    /// <summary>Returns the halts in the logs of unavailable nodes, except those that a fault allowed.</summary>
    internal static IEnumerable<Finding> FindHalts(RunRecord run, NodeLogs logs, ImmutableArray<CheckResult> results)
    {
        if (run.Timeline.Any(happened => happened.Data is StoreFull))
            return [];
        // A panic has no timestamp in the log, so only its exit in the timeline tells when it happened.
        var stops = NodeStops.Of(run);
        return
            from node in results.SelectMany(result => result.Findings)
                .Where(finding => MechanismCatalogue.Of(finding.Kind).Scope == MechanismScope.Service)
                .Select(finding => finding.Node)
                .OfType<string>()
                .Distinct(StringComparer.Ordinal)
            from halt in logs.FindHalts(node)
            where !stops.Any(stop => stop.Node == node && stop.Error.Signature == halt.Variant
                && (stop.Kind != NodeStopKind.Unprovoked || stop.Error.IsCrash))
            where halt.Time is not { } time
                || !(NodeStops.HasSpoiltDisk(run, node, time)
                    || NodeStops.HasSpoiltDisk(run, node, time + LogPrecision))
            where !FailedWrites.Allow(run, halt)
            select halt;
    }
}
