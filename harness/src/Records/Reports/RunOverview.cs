using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>The wording of a run's outcome, shared by all its reports.</summary>
internal sealed class RunOverview(RunVerdict verdict, RunOutcome outcome)
{
    /// <summary>Creates an overview using the verdict's recorded <c>--accept-known</c> setting.</summary>
    public RunOverview(RunVerdict verdict)
        : this(verdict, new OutcomePolicy { AcceptsKnown = verdict.AcceptsKnown == true }.Decide(verdict))
    {
    }

    /// <summary>Creates an overview that also reflects the run's comparison with a base build.</summary>
    public RunOverview(StoredRun run, RunVerdict verdict)
        : this(verdict, StoredOutcome.Decide(run, verdict))
    {
        Issues = run.KnownIssues;
    }

    /// <summary>The known issues used to rank causes by severity, in addition to the shipped ones.</summary>
    public ImmutableArray<KnownIssue> Issues { get; init; } = [];

    /// <summary>The run's outcome, with causes sorted worst first.</summary>
    public RunOutcome Outcome => field ??= outcome with
    {
        NewCauses = HarmOrder.Sort(outcome.NewCauses, Issues),
        KnownCauses = HarmOrder.Sort(outcome.KnownCauses, Issues),
    };

    public string Heading => outcome.Reason switch
    {
        OutcomeReason.NoViolation => "No violation found",
        OutcomeReason.OnlyKnownIssues => "Only known issues",
        OutcomeReason.KnownNotAccepted => "Only known issues, not accepted",
        OutcomeReason.SeenOnce => "Warning: a new violation, seen once in three runs",
        OutcomeReason.WorseThanBase => "Worse than the base build",
        OutcomeReason.SameAsBase => "No worse than the base build",
        _ when outcome.Verdict == Verdict.Unknown => "Unknown",
        _ when outcome.Verdict == Verdict.Valid => "No new cause",
        _ when outcome.NewCauses.IsEmpty => "Violations found",
        _ => DescribeNewCauses(),
    };

    /// <summary>The number of proven violations. Inconclusive findings are not among them.</summary>
    public int Violations => verdict.Causes.IsEmpty
        ? verdict.Results.Where(result => result.Verdict == Verdict.Invalid)
            .Sum(result => result.Findings.Count(finding => !finding.IsDoubt))
        : outcome.NewCauses.Concat(outcome.KnownCauses).Sum(cause => cause.Violations);

    /// <summary>Why the outcome is unknown; empty for any other outcome.</summary>
    public ImmutableArray<UnknownReason> Reasons { get; } = UnknownReason.FindAll(outcome);

    /// <summary>The halts and hangs found in node logs, if the verdict is unknown.</summary>
    public IEnumerable<Cause> Hints => verdict.Causes.Where(cause =>
        verdict.Verdict == Verdict.Unknown && (cause.Mechanism == Cause.NodeHalted || !cause.Stacks.IsEmpty));

    /// <summary>A one-line conclusion that starts with the final verdict.</summary>
    public string Conclusion => Conclude("");

    private bool HasUnfixed => outcome.NewCauses.Any(cause => !cause.Unfixed.IsEmpty);

    /// <inheritdoc cref="Conclusion"/>
    public string Conclude(string ending) =>
        VerdictLine.Format(VerdictName.Of(outcome.Verdict).ToUpperInvariant(), [Explain()], ending);

    private string DescribeNewCauses()
    {
        var parts = outcome.NewCauses.SelectMany(cause => cause.Unfixed).Select(bug => bug.Title).ToList();
        if (outcome.NewCauses.Count(cause => cause.Unfixed.IsEmpty) is > 0 and var others)
            parts.Add(TextLayout.Count(others, "new cause"));
        return string.Join("; ", parts.Distinct(StringComparer.Ordinal));
    }

    private string Explain()
    {
        var known = outcome.KnownCauses.DistinctBy(cause => cause.Known, StringComparer.Ordinal).Count();
        var checks = outcome.Undecided.Length > 1 ? $"{outcome.Undecided.Length} checks have" : "a check has";
        return outcome.Reason switch
        {
            OutcomeReason.NoViolation => "no violation was found",
            OutcomeReason.OnlyKnownIssues => "only known issues were found, and --accept-known accepts them",
            OutcomeReason.KnownNotAccepted => "only known issues were found; add --accept-known to accept them",
            OutcomeReason.SameAsBase or OutcomeReason.WorseThanBase => Heading.ToLowerInvariant(),
            OutcomeReason.SeenOnce => "a new violation was seen once, and an earlier release let it pass",
            OutcomeReason.Inconclusive or OutcomeReason.PreventedByKnownIssue when verdict.PassedAsRare =>
                $"a new violation was seen once, and {checks} no result",
            OutcomeReason.ComparisonUndecided => "the comparison with the base build has no result",
            OutcomeReason.Inconclusive or OutcomeReason.PreventedByKnownIssue when !outcome.NewCauses.IsEmpty =>
                $"no worse than the base build, but {checks} no result",
            OutcomeReason.HungStart => "a node hung while it was starting",
            OutcomeReason.Inconclusive or OutcomeReason.PreventedByKnownIssue =>
                $"{(known > 0 ? "only known issues were" : "no violation was")} found, but {checks} no result",
            _ => (HasUnfixed ? Heading : Heading.ToLowerInvariant())
                + (known > 0 ? $"{(HasUnfixed ? ", beside" : " and")} {TextLayout.Count(known, "known issue")}" : ""),
        };
    }
}
