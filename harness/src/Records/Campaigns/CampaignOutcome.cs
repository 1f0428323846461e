using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>The result of one attempt at a campaign's run.</summary>
/// <param name="Entry">The journal record.</param>
/// <param name="Judgement">Its verdict; null if the suite failed to carry it out.</param>
internal sealed record CampaignOutcome(CampaignRun Run, CampaignEntry Entry, RunVerdict? Judgement)
{
    /// <summary>Reports ask many times. A field would be copied by <c>with</c>, and become stale.</summary>
    private static readonly ConditionalWeakTable<CampaignOutcome, RunOutcome> Decided = [];

    /// <summary>Whether the run passes if all its violations are known issues.</summary>
    public bool AcceptsKnown { get; init; }

    /// <summary>The features that the campaign allows to stay untested.</summary>
    public Waivers Waivers { get; init; } = Waivers.None;

    public ImmutableArray<KnownIssue> KnownIssues { get; init; } = [];

    /// <summary>The shard that made the run; null unless shards were merged.</summary>
    internal Shard? Shard { get; init; }

    /// <summary>How the violations of this run compare with a base build.</summary>
    public BuildComparison? Comparison { get; init; }

    /// <summary>The checks that any of the campaign's runs decided on the same kind of cluster as this run.</summary>
    internal DecidedChecks Elsewhere { get; init; } = DecidedChecks.None;

    /// <summary>
    /// A label for whether the run had one or several Raft groups, which use different transaction code.
    /// </summary>
    internal string Cluster => Run.Plan.Settings.GroupCount > 1 ? "several Raft groups" : "one Raft group";

    /// <summary>The effective verdict under the campaign's policy, with its reason.</summary>
    public RunOutcome Outcome =>
        Decided.GetValue(this, run => run.Policy.Decide(run.Judgement, run.Comparison?.Result ?? default));

    public Verdict Verdict => Outcome.Verdict;

    /// <summary>The worst result of sorting the run's new causes; null if they do not decide its result.</summary>
    internal Verdict? Sorted { get; init; }

    /// <summary>The verdict with which the run counts for its campaign.</summary>
    internal Verdict Counted => Sorted ?? Verdict;

    /// <summary>The campaign's outcome rules as they apply to this plan.</summary>
    public OutcomePolicy Policy => new()
    {
        AcceptsKnown = AcceptsKnown,
        Waives = Waives,
        Provoked = [.. KnownIssues.Where(issue => issue.Scenario == Run.Name).Select(issue => issue.ToString())],
        Elsewhere = Elsewhere,
    };

    /// <summary>Whether any violation was found, even an accepted one.</summary>
    internal bool HasViolations => Judgement?.Verdict == Verdict.Invalid;

    internal IEnumerable<Untested> NotTested => Judgement?.NotTested ?? [];

    /// <summary>
    /// Whether a retry could give a conclusive verdict. It cannot if the obstacle is a missing feature, a node stop
    /// of unproven cause, or the bug that the run targets. If another known bug prevented checks, a retry is worthwhile
    /// only while the campaign still needs those checks.
    /// </summary>
    internal bool IsWorthRepeating
    {
        get
        {
            var lasting = NotTested.Where(item => item.Reason != UntestedReason.NotReached).Select(item => item.Name);
            var outcome = (this with { Waivers = new Waivers(Waivers.Names.Union(lasting)) }).Outcome;
            if (outcome.LastingDoubt is not null || Entry.GivenUp)
                return false;
            return outcome.IsPrevented
                ? outcome.Reason == OutcomeReason.PreventedByKnownIssue
                    && !outcome.KnownCauses.Any(cause => Policy.Provoked.Contains(cause.Known!))
                : outcome.Reason is OutcomeReason.Inconclusive or OutcomeReason.NotCarriedOut;
        }
    }

    /// <summary>Checks whether a run would pass the campaign if all its violations were accepted.</summary>
    public bool IsTestedBy(RunVerdict run) => (Policy with { Elsewhere = Elsewhere with { AllowsGaps = false } })
        .Decide(run, ComparisonResult.NoWorseButUntested)
        is { Verdict: Verdict.Valid } or { Reason: OutcomeReason.NotTested };

    private bool Waives(RunVerdict run, string name) => Waivers.Cover(name)
        || (AcceptsKnown && run.NotTested.Any(item => item.Name == name && item.Reason == UntestedReason.Avoided));
}
