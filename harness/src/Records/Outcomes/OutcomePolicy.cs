using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Outcomes;

/// <summary>
/// Derives a run's exit code from its checker results and any comparison with a base build. It needs no raw evidence,
/// so stored runs get the same outcome.
/// </summary>
internal sealed record OutcomePolicy
{
    /// <summary>Whether a run that shows nothing but known issues passes.</summary>
    public bool AcceptsKnown { get; init; }

    /// <summary>Whether a campaign allows the fault, step or workload of this name to stay untested.</summary>
    internal Func<RunVerdict, string, bool> Waives { get; init; } = (_, _) => false;

    /// <summary>
    /// The labels of the known issues that this run's scenario reproduces, for which a matching symptom counts as
    /// proof.
    /// </summary>
    internal ImmutableArray<string> Provoked { get; init; } = [];

    /// <summary>The checks that were conclusive in the campaign's other runs.</summary>
    internal DecidedChecks Elsewhere { get; init; } = DecidedChecks.None;

    /// <param name="verdict">The checkers' results; null if the run could not be carried out.</param>
    /// <param name="comparison">How its violations compare with a base build.</param>
    public RunOutcome Decide(RunVerdict? verdict, ComparisonResult comparison = ComparisonResult.NotCompared)
    {
        if (verdict is null)
            return new RunOutcome(OutcomeReason.NotCarriedOut);
        var causes = verdict.Verdict == Verdict.Invalid ? verdict.Causes : [];

        // A bug that the base shares is as good as a known issue.
        var prevented =
            new PreventedChecks(comparison == ComparisonResult.NotCompared ? causes.Where(IsProven) : causes);
        var undecided = FindUndecided(verdict).ToList();
        var outcome = new RunOutcome(OutcomeReason.NoViolation)
        {
            NewCauses = causes.RemoveAll(CauseIdentity.IsCovered),
            KnownCauses = [.. causes.Where(CauseIdentity.IsCovered)],
            Undecided = [.. undecided.OrderBy(prevented.Contains)],
            LastingDoubt = undecided.SelectMany(check => check.Findings)
                .FirstOrDefault(doubt => !LoadEffects.Explain(doubt) && !prevented.IsPrevented(doubt)),
        };
        var reason = CheckViolations(verdict, outcome, comparison)
            ?? CheckCoverage(verdict, outcome, comparison, prevented);
        return outcome with
        {
            Reason = reason,
            IsCutShort = reason == OutcomeReason.NotTested && !outcome.Undecided.IsEmpty
                && outcome.Undecided.All(prevented.Contains),
        };
    }

    /// <summary>Returns the checker results without the findings that known issues explain.</summary>
    internal static ImmutableArray<CheckResult> Remaining(RunVerdict verdict) =>
        !verdict.Remaining.IsEmpty ? verdict.Remaining : verdict.Results.IsDefault ? [] : verdict.Results;

    /// <summary>
    /// Checks whether known issues excluded any of a scenario's faults. Only scenarios report that as a finding.
    /// </summary>
    private static bool HasLostFaults(RunVerdict verdict) =>
        verdict.Results.Any(result => result.Findings.Any(finding => finding.Kind == CoverageKinds.FaultAvoided));

    /// <summary>
    /// Returns the outcome that the run's violations imply, or null if none counts against the build.
    /// </summary>
    private OutcomeReason? CheckViolations(RunVerdict verdict, RunOutcome found, ComparisonResult comparison) =>
        comparison switch
        {
            ComparisonResult.Worse => OutcomeReason.WorseThanBase,
            ComparisonResult.Undecided => OutcomeReason.ComparisonUndecided,
            ComparisonResult.NoWorse or ComparisonResult.NoWorseButUntested => null,
            _ when verdict.Verdict != Verdict.Invalid => null,
            _ when AcceptsKnown && verdict.PassedAsRare && found.NewCauses.Length == 1 => null,
            _ when verdict.Causes.IsEmpty || found.NewCauses.Any(Fails) => OutcomeReason.NewCause,
            _ => found.KnownCauses.Any(Fails) ? OutcomeReason.KnownNotAccepted : null,
        };

    private bool Fails(Cause cause) => FindingVerdicts.Of(cause, AcceptsKnown) == Verdict.Invalid;

    private OutcomeReason CheckCoverage(
        RunVerdict verdict, RunOutcome found, ComparisonResult comparison, PreventedChecks prevented)
    {
        if (found.Undecided.Any(check => check.Findings.Any(finding => finding.Kind == CoverageKinds.SilentStart)))
            return OutcomeReason.HungStart;
        var isCompared = comparison != ComparisonResult.NotCompared;
        var open = comparison == ComparisonResult.NoWorse ? [] : found.Undecided;
        if (verdict.Results.IsDefaultOrEmpty || found.LastingDoubt is not null || !open.All(prevented.Contains))
            return OutcomeReason.Inconclusive;
        if (open.SelectMany(Elsewhere.FindMissing).Any())
            return MayStayUntested(found) ? OutcomeReason.NotTested : OutcomeReason.PreventedByKnownIssue;
        if (!found.Undecided.IsEmpty && found.Undecided.All(prevented.Contains))
            return OutcomeReason.DecidedElsewhere;
        if (HasLostFaults(verdict))
            return OutcomeReason.NotTested;
        return isCompared ? OutcomeReason.SameAsBase
            : !found.NewCauses.IsEmpty ? OutcomeReason.SeenOnce
            : found.KnownCauses.IsEmpty ? OutcomeReason.NoViolation
            : OutcomeReason.OnlyKnownIssues;
    }

    /// <summary>
    /// Checks whether checks blocked by a known bug may be reported as not tested. A check that an earlier release
    /// quarantined has unexplained violations, so another run must decide it.
    /// </summary>
    private bool MayStayUntested(RunOutcome found) => Elsewhere.AllowsGaps && found.NewCauses.IsEmpty
        && !found.Undecided.Any(check =>
            check.Findings.Any(doubt => doubt.Is(CoverageKinds.Quarantined)) && Elsewhere.FindMissing(check).Any());

    private bool IsProven(Cause cause) => cause.Explained is not null || Provoked.Contains(cause.Known ?? "");

    private IEnumerable<CheckResult> FindUndecided(RunVerdict verdict) =>
        from result in Remaining(verdict)
        where result.Verdict != Verdict.Valid
        let open = result.Findings.RemoveAll(finding => finding.IsDoubt
            ? finding.Subject is { } name && Waives(verdict, name)
            : result.Verdict == Verdict.Invalid)
        where !open.IsEmpty || result is { Verdict: Verdict.Unknown, Findings.IsEmpty: true }
        select result with { Verdict = Verdict.Unknown, Findings = open };
}
