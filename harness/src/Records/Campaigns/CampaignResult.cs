using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>What came of a campaign, also of one that was stopped.</summary>
/// <param name="Campaign">What was to be run.</param>
/// <param name="Outcomes">Every attempt, in the order of time.</param>
public sealed record CampaignResult(Campaign Campaign, ImmutableArray<CampaignOutcome> Outcomes)
{
    /// <summary>One outcome for each run that was carried out: what was proven wrong once stays so, otherwise the last attempt counts.</summary>
    public ImmutableArray<CampaignOutcome> Final { get; } =
        [.. Outcomes.GroupBy(outcome => outcome.Run.Id, StringComparer.Ordinal).Select(attempts => attempts.FirstOrDefault(attempt => attempt.Verdict == Verdict.Invalid) ?? attempts.Last())];

    /// <summary>Why a merged campaign is not whole, such as a missing shard. Any of it makes the verdict unknown.</summary>
    internal ImmutableArray<string> Incomplete { get; init; } = [];

    /// <summary>The folders that were merged; empty if it was not merged.</summary>
    internal ImmutableArray<(Shard Shard, string Folder)> Sources { get; init; } = [];

    /// <summary>The causes of the campaign that it is compared with; null if there is none.</summary>
    public Baseline? Baseline { get; init; }

    internal IEnumerable<CampaignOutcome> Undecided => Final.Where(outcome => outcome.Verdict == Verdict.Unknown);

    /// <summary>The runs that were not carried out.</summary>
    public ImmutableArray<CampaignRun> Left => [.. Campaign.Runs.Where(run => !Final.Any(outcome => outcome.Run.Id == run.Id))];

    /// <summary>The known issues that should have shown and did not: each was given the runs that show it.</summary>
    public ImmutableArray<KnownIssue> Mended =>
    [
        .. Campaign.KnownIssues
            .Where(issue =>
                issue.Scenario is { } scenario
                    ? Final.Any(outcome => Tries(outcome, issue, scenario))
                    : Campaign.IsComplete && Left.IsEmpty)
            .Where(issue => !Final.Any(outcome => outcome.Judgement?.Causes.Any(cause => cause.Known == issue.ToString()) == true)),
    ];

    /// <summary>Whether not one run could be judged, because the suite failed each time.</summary>
    public bool IsFailure => !Final.IsEmpty && Final.All(outcome => outcome.Judgement is null);

    /// <summary>The distinct situations that its runs reached.</summary>
    internal IEnumerable<Situation> Situations => Outcomes.SelectMany(outcome => outcome.Judgement?.Situations ?? []).Distinct();

    /// <summary>What no run tested.</summary>
    public ImmutableArray<CampaignGap> Gaps => CampaignGap.Of(Campaign, Outcomes);

    /// <summary>
    /// The worst verdict of all runs. A campaign without any run is unknown. So is one that lacks a run which it
    /// needs, and a complete one that left something untested without a waiver.
    /// </summary>
    public Verdict Verdict =>
        Final
            .Select(outcome => outcome.Verdict)
            .Append(Final.IsEmpty || LacksSomething || !Incomplete.IsEmpty ? Verdict.Unknown : Verdict.Valid)
            .Max();

    /// <summary>Whether a run is missing that the verdict needs.</summary>
    internal bool LacksRuns => Campaign.NeedsEveryRun && !Left.IsEmpty;

    private bool LacksSomething =>
        LacksRuns || (Campaign.IsComplete && !(Campaign.Impossible.IsEmpty && Gaps.All(gap => gap.IsWaived)));

    private static bool Tries(CampaignOutcome outcome, KnownIssue issue, string scenario) =>
        outcome.Run.Name == scenario && outcome.Judgement is { Verdict: not Verdict.Unknown }
        && !outcome.Run.Plan.Settings.Avoid.Any(avoided => avoided.Issue == issue.Id);
}
