using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>How a run of a campaign went.</summary>
/// <param name="Run">The run.</param>
/// <param name="Entry">What is recorded of it.</param>
/// <param name="Judgement">Its verdict; null if the suite failed to carry it out.</param>
public sealed record CampaignOutcome(CampaignRun Run, CampaignEntry Entry, RunVerdict? Judgement)
{
    /// <summary>See <see cref="Campaign.AcceptsKnown"/>.</summary>
    public bool AcceptsKnown { get; init; }

    /// <summary>See <see cref="Campaign.Waivers"/>.</summary>
    public Waivers Waivers { get; init; } = Waivers.None;

    /// <summary>See <see cref="Campaign.KnownIssues"/>.</summary>
    public ImmutableArray<KnownIssue> KnownIssues { get; init; } = [];

    /// <summary>The shard that made the run; null unless shards were merged.</summary>
    internal Shard? Shard { get; init; }

    /// <summary>How the violations of this run compare with a base build.</summary>
    public BuildComparison? Comparison { get; init; }

    /// <summary>What the runs of its campaign decided on its kind of cluster.</summary>
    internal DecidedChecks Elsewhere { get; init; } = DecidedChecks.None;

    /// <summary>Its kind of cluster. Transactions take other code with several groups than with one.</summary>
    internal string Cluster => Run.Plan.Settings.GroupCount > 1 ? "several Raft groups" : "one Raft group";

    /// <summary>The verdict that counts, with its reason.</summary>
    public RunOutcome Outcome => Policy.Decide(Judgement, Comparison?.Result ?? default);

    public Verdict Verdict => Outcome.Verdict;

    /// <summary>The rules of its campaign, for any run of its plan.</summary>
    public OutcomePolicy Policy => new()
    {
        AcceptsKnown = AcceptsKnown,
        Waives = Waives,
        Provoked = [.. KnownIssues.Where(issue => issue.Scenario == Run.Name).Select(issue => issue.ToString())],
        Elsewhere = Elsewhere,
    };

    /// <summary>Whether the checkers found violations, accepted or not.</summary>
    internal bool HasViolations => Judgement?.Verdict == Verdict.Invalid;

    /// <summary>What the run did not test.</summary>
    internal IEnumerable<Untested> NotTested => Judgement?.NotTested ?? [];

    /// <summary>
    /// Whether another attempt could decide more. It cannot where the node or the machine lacks a feature, where a
    /// check is quarantined, or where the run is meant to show the bug that cut it short. Nor can it prove a stop.
    /// A run that a known bug cut short is repeated only while the verdict needs what that prevented.
    /// </summary>
    internal bool IsWorthRepeating
    {
        get
        {
            var lasting = NotTested.Where(item => item.Reason != UntestedReason.NotReached).Select(item => item.Name);
            var outcome = (this with { Waivers = new Waivers(Waivers.Names.Union(lasting)) }).Outcome;
            if (outcome.LastingDoubt is not null)
                return false;
            return outcome.IsPrevented
                ? outcome.Reason == OutcomeReason.PreventedByKnownIssue
                    && !outcome.KnownCauses.Any(cause => Policy.Provoked.Contains(cause.Known!))
                : outcome.Reason is OutcomeReason.Inconclusive or OutcomeReason.NotCarriedOut;
        }
    }

    /// <summary>Whether the campaign would pass a run of this plan if all its causes were accepted.</summary>
    public bool IsTestedBy(RunVerdict run) => (Policy with { Elsewhere = Elsewhere with { AllowsGaps = false } })
        .Decide(run, ComparisonResult.NoWorseButUntested)
        is { Verdict: Verdict.Valid } or { Reason: OutcomeReason.NotTested };

    private bool Waives(RunVerdict run, string name) => Waivers.Cover(name)
        || (AcceptsKnown && run.NotTested.Any(item => item.Name == name && item.Reason == UntestedReason.Avoided));
}
