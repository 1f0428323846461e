using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Costs;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Points;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>What came of a campaign, also of one that was stopped.</summary>
/// <param name="Campaign">What was to be run.</param>
/// <param name="Outcomes">Every attempt, in the order of time.</param>
public sealed record CampaignResult(Campaign Campaign, ImmutableArray<CampaignOutcome> Outcomes)
{
    /// <summary>The reports ask dozens of times. A field would be copied into a changed result.</summary>
    private static readonly ConditionalWeakTable<CampaignResult, List<CampaignGap>> KnownGaps = [];

    /// <summary>Every attempt, in the order of time.</summary>
    public ImmutableArray<CampaignOutcome> Outcomes { get; init; } = CampaignPolicy.Relate(Campaign, Outcomes);

    /// <summary>The attempt that counts, for each run that was carried out.</summary>
    public ImmutableArray<CampaignOutcome> Final { get; } =
        CampaignPolicy.SelectFinal(CampaignPolicy.Relate(Campaign, Outcomes));

    /// <summary>Why a merged campaign is not whole, such as a missing shard. Any of it makes the verdict unknown.</summary>
    internal ImmutableArray<string> Incomplete { get; init; } = [];

    /// <summary>The folders that were merged; empty if it was not merged.</summary>
    internal ImmutableArray<(Shard Shard, string Folder)> Sources { get; init; } = [];

    /// <summary>What encryption or the change costs; null if the campaign does not measure that.</summary>
    internal CostReport? Cost { get; init; }

    /// <summary>Whether encryption or the change alters answers; null if the campaign does not compare them.</summary>
    internal TwinReport? Twins { get; init; }

    /// <summary>The bugs that are marked as fixed, with the results of their request files.</summary>
    internal ImmutableArray<FixedBug> Fixed { get; init; } = [];

    /// <summary>The change report and the crash sweep; null for a node without points.</summary>
    internal PointReport? Points { get; init; }

    /// <summary>Why they make the campaign unknown; null if they do not.</summary>
    internal string? PointObjection => Points?.FindObjection(Campaign.Waivers.Names);

    /// <summary>How much of the code of a coverage build was executed, as lines of the summaries.</summary>
    public ImmutableArray<string> CodeCoverage { get; init; } = [];

    /// <summary>The causes of the campaign that it is compared with; null if there is none.</summary>
    public Baseline? Baseline { get; init; }

    /// <summary>
    /// A scenario that lost its faults is not among these, but among the <see cref="Gaps"/>. So is a run that a known
    /// bug cut short, unless most runs were.
    /// </summary>
    internal IEnumerable<CampaignOutcome> Undecided
    {
        get
        {
            var areMostCutShort = Final.Count(run => run.Outcome.IsCutShort) * 2 > Final.Length;
            return Final.Where(run => run.Outcome is { Verdict: Verdict.Unknown } outcome
                && (outcome.Reason != OutcomeReason.NotTested || (areMostCutShort && outcome.IsCutShort)));
        }
    }

    /// <summary>The runs that were not carried out.</summary>
    public ImmutableArray<CampaignRun> Left => [.. Campaign.Runs.Where(run => !Final.Any(outcome => outcome.Run.Id == run.Id))];

    /// <summary>The known issues that may be fixed: they were triggered often enough, and never showed.</summary>
    public ImmutableArray<KnownIssue> Mended => [.. Campaign.KnownIssues.Where(MayBeFixed)];

    /// <summary>Whether not one run could be judged, because the suite failed each time.</summary>
    public bool IsFailure => !Final.IsEmpty && Final.All(outcome => outcome.Judgement is null);

    /// <summary>The distinct situations that its runs reached.</summary>
    internal IEnumerable<Situation> Situations => Outcomes.SelectMany(outcome => outcome.Judgement?.Situations ?? []).Distinct();

    /// <summary>What no run tested.</summary>
    public ImmutableArray<CampaignGap> Gaps =>
        [.. KnownGaps.GetValue(this, result => [.. CampaignGap.Of(result.Campaign, result.Outcomes)])];

    /// <summary>
    /// The worst verdict of all runs. A campaign without any run is unknown. So is one that lacks a run which it
    /// needs, and a complete one that left something untested without a waiver.
    /// </summary>
    public Verdict Verdict => CampaignPolicy.Objections(this).Max(found => (Verdict?)found.Verdict) ?? Verdict.Valid;

    /// <summary>Whether a run is missing that the verdict needs.</summary>
    internal bool LacksRuns => Campaign.NeedsEveryRun && !Left.IsEmpty;

    /// <summary>The same runs, each with the comparison that the campaign's folder has for it.</summary>
    public CampaignResult WithComparisons(CampaignFolder folder)
    {
        var comparisons = ComparisonFile.ReadAll(folder.Root);
        return new CampaignResult(Campaign, [.. Outcomes.Select(Compare)])
        {
            Cost = CostReport.Read(folder.Root),
            Twins = TwinReport.Read(folder.Root),
            Fixed = FixedBugs.Read(folder.Root),
            Points = PointReport.Read(folder.Root),
        };

        CampaignOutcome Compare(CampaignOutcome outcome)
        {
            var isFinal = Final.Any(final => ReferenceEquals(final.Entry, outcome.Entry));
            var id = isFinal ? outcome.Run.Id : $"{outcome.Run.Id} (first attempt)";
            return outcome.HasViolations ? outcome with { Comparison = comparisons.GetValueOrDefault(id) } : outcome;
        }
    }

    private bool MayBeFixed(KnownIssue issue)
    {
        var triggers = 0L;
        foreach (var outcome in Outcomes)
        {
            if (outcome.Judgement is not { } verdict)
                continue;
            foreach (var found in verdict.Issues.Where(found => found.Id == issue.Id))
            {
                // What it declined to explain may be the same bug, beyond its bounds.
                if (found.HasSigns || !found.Declined.IsEmpty)
                    return false;
                if (outcome.Run.Name == issue.Scenario
                    && outcome.Outcome is { NewCauses.IsEmpty: true, Undecided.IsEmpty: true })
                    triggers += found.Triggers;
            }
        }

        return triggers >= Math.Max(1, issue.Tries);
    }
}
