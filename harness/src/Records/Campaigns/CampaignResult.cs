using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>The result of a finished or interrupted campaign.</summary>
/// <param name="Outcomes">Every attempt, in the order of time.</param>
internal sealed record CampaignResult(Campaign Campaign, ImmutableArray<CampaignOutcome> Outcomes)
{
    /// <summary>Reports read these many times. A field would be copied by <c>with</c>, and become stale.</summary>
    private static readonly ConditionalWeakTable<CampaignResult, ConcurrentDictionary<Type, object>> Derived = [];

    /// <summary>Every attempt, in the order of time.</summary>
    public ImmutableArray<CampaignOutcome> Outcomes { get; init; } = CampaignPolicy.AddDecidedElsewhere(Campaign, Outcomes);

    /// <summary>For each executed run, the attempt whose outcome counts toward the campaign's verdict.</summary>
    public ImmutableArray<CampaignOutcome> Final { get; } =
        CampaignPolicy.SelectFinal(CampaignPolicy.AddDecidedElsewhere(Campaign, Outcomes));

    /// <summary>
    /// The reasons why a merged campaign is incomplete, such as a missing shard. Each makes the verdict unknown.
    /// </summary>
    internal ImmutableArray<string> Incomplete { get; init; } = [];

    /// <summary>The folders that were merged; empty if it was not merged.</summary>
    internal ImmutableArray<(Shard Shard, string Folder)> Sources { get; init; } = [];

    /// <summary>
    /// The results of the campaign's stages. The regression check of fixed bugs is always included, since any
    /// run can reveal a regression.
    /// </summary>
    internal ImmutableArray<IStageResult> Stages { get; init; } = [new FixedBugsResult([])];

    internal List<StageReport> StageReports => Derive(() => Stages.Select(stage => stage.Describe(this)).ToList());

    /// <summary>The new causes by their <see cref="CauseSorting.Name"/>; null without a last good build.</summary>
    internal Dictionary<string, SortedCause>? SortedCauses =>
        Find<LastGoodResult>() is { } lastGood ? Derive(() => lastGood.Sort(Outcomes)) : null;

    /// <summary>Summary lines that report the code coverage of a coverage build.</summary>
    public ImmutableArray<string> CodeCoverage { get; init; } = [];

    /// <summary>The earlier campaign to compare with; null for none.</summary>
    public Baseline? Baseline { get; init; }

    /// <summary>What earlier nights have left open.</summary>
    internal OpenRuns Carried { get; init; } = OpenRuns.None;

    /// <summary>The arguments that carry out what is missing.</summary>
    internal ImmutableArray<string> Rerun { get; init; } = [];

    /// <summary>
    /// The runs that make the verdict unknown. Scenarios with excluded faults count as <see cref="Gaps"/> instead. So
    /// do runs that a known bug cut short, unless they are the majority.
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

    public ImmutableArray<CampaignRun> Left =>
        [.. Campaign.Runs.ExceptBy(Final.Select(outcome => outcome.Run.Id), run => run.Id, StringComparer.Ordinal)];

    /// <summary>The number of runs that only fill idle time, and for which there was none.</summary>
    internal int LeftForTime => Campaign.Skipped.Count(run => run.Reason.Reason == UntestedReason.LeftOut);

    /// <summary>Whether every run ended in a suite error without a verdict.</summary>
    public bool IsFailure =>
        !Final.IsEmpty && Final.All(outcome => outcome is { Judgement: null, Entry.GivenUp: false });

    /// <summary>The distinct combinations of rollout phase, cluster event and faults that the runs reached.</summary>
    internal IEnumerable<Situation> Situations => Outcomes.SelectMany(outcome => outcome.Judgement?.Situations ?? []).Distinct();

    /// <summary>The features, faults and checks that no run tested.</summary>
    public ImmutableArray<CampaignGap> Gaps => Derive(() => CampaignGap.Of(Campaign, Outcomes));

    /// <summary>
    /// The overall verdict: the worst of the runs' and other checks'. At best unknown if nothing ran, a required run is
    /// missing, or a complete campaign has an unwaived gap.
    /// </summary>
    public Verdict Verdict => Objections.Max(found => (Verdict?)found.Verdict) ?? Verdict.Valid;

    public List<CampaignObjection> Objections => Derive(() => CampaignPolicy.Objections(this));

    /// <summary>Names a failure that no approval can accept, or harm that is not ruled out; null for none.</summary>
    public string? Harm => Final.Where(run => run.Counted == Verdict.Invalid || IsHarmOpen(run))
        .Select(OutcomeText.Describe).Concat(StageReports.Select(stage => stage.Harm))
        .FirstOrDefault(text => text is not null);

    /// <summary>Whether a run is missing that the verdict needs.</summary>
    internal bool LacksRuns => Campaign.NeedsEveryRun && !Left.IsEmpty;

    /// <summary>Names an attempt as <c>comparisons.json</c> does.</summary>
    public string NameAttempt(CampaignOutcome attempt) =>
        Final.Any(final => ReferenceEquals(final.Entry, attempt.Entry))
            ? attempt.Run.Id
            : $"{attempt.Run.Id} (first attempt)";

    /// <summary>Computes the value of a type once for this result.</summary>
    internal T Derive<T>(Func<T> compute)
        where T : notnull => (T)Derived.GetOrCreateValue(this).GetOrAdd(typeof(T), _ => compute());

    internal T? Find<T>() where T : class, IStageResult => Stages.OfType<T>().FirstOrDefault();

    private static bool IsHarmOpen(CampaignOutcome run) => run.Counted == Verdict.Unknown && (run.Sorted is null
        ? run.Comparison?.Causes.Any(cause => cause.IsOpenHarm) == true
        : run.Outcome.NewCauses.Any(cause => !ExitTable.MayBeExcused(CauseGravity.Of(cause))));
}
