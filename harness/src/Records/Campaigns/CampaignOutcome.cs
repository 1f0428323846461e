using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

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

    /// <summary>How this invalid run compares with a base build, which then decides its verdict.</summary>
    public BuildComparison? Comparison { get; init; }

    public Verdict Verdict => Comparison?.Verdict ?? Counted switch
    {
        null => Verdict.Unknown,
        _ when IsAcceptedReproduction => Verdict.Valid,
        var counted => AcceptsKnown ? KnownCauses.Accept(counted) : counted.Verdict,
    };

    /// <summary>
    /// Whether this run is the scenario of an accepted known issue and shows that issue, and nothing new. It has then
    /// served its purpose, even if the bug stopped the cluster before the other checkers saw enough. A stall of the
    /// suite is not the bug's doing, and may hide a new outage.
    /// </summary>
    internal bool IsAcceptedReproduction =>
        AcceptsKnown && Judgement is not null && KnownCauses.ShowsOnlyKnown(Judgement)
        && !KnownCauses.RemainingResults(Judgement).SelectMany(result => result.Findings)
            .Any(finding => finding.Kind == SuiteStalled.Note)
        && KnownIssues.Any(issue => issue.Scenario == Run.Name && Judgement.Causes.Any(cause => cause.Known == issue.ToString()));

    /// <summary>What the run did not test. What an accepted bug kept it from reaching counts as avoided.</summary>
    internal IEnumerable<Untested> NotTested => (Judgement?.NotTested ?? []).Select(item =>
        item.Reason == UntestedReason.NotReached && IsAcceptedReproduction
            ? item with { Reason = UntestedReason.Avoided, Why = $"a known issue ended {Run.Name} early" }
            : item);

    /// <summary>The judgement without the findings that only report something waived.</summary>
    internal RunVerdict? Counted
    {
        get
        {
            if (Judgement is null)
                return null;
            var avoided = Judgement.NotTested.Where(item => AcceptsKnown && item.Reason == UntestedReason.Avoided);
            return new Waivers(Waivers.Names.Union(avoided.Select(item => item.Name))).Apply(Judgement);
        }
    }

    /// <summary>Whether another attempt could decide more. It cannot where the node or the machine lacks a feature.</summary>
    internal bool IsWorthRepeating
    {
        get
        {
            var lasting = Judgement?.NotTested.Where(item => item.Reason != UntestedReason.NotReached).Select(item => item.Name) ?? [];
            return (this with { Waivers = new Waivers(Waivers.Names.Union(lasting)) }).Verdict == Verdict.Unknown;
        }
    }

    /// <summary>Whether the campaign would pass a run of this plan if all its causes were accepted.</summary>
    public bool IsTestedBy(RunVerdict run)
    {
        var accepted = run.Causes.Select(cause => cause with { Known = cause.Known ?? "", NotAccepted = [] });
        var other = this with { Judgement = run with { Causes = [.. accepted] } };
        return other.IsAcceptedReproduction || KnownCauses.Accept(other.Counted!) == Verdict.Valid;
    }
}
