using Elastickv.Jepsen.Checker.Verdicts.Rulings;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>
/// Schedules one command's build comparisons, which share a significance level and the base's results.
/// </summary>
/// <param name="shares">The Bonferroni divisor: the number of plans over all shards.</param>
internal sealed class ComparisonGroup(int shares)
{
    /// <summary>
    /// The plans that must show a cause before one is repeated for all. A race of both builds can show in a few by
    /// chance, and is settled sooner by running each plan on the base.
    /// </summary>
    private const int WidespreadPlans = 4;

    private readonly List<PairedRuns> _plans = [];

    /// <summary>The base build's earlier runs of other plans, for example from a nightly campaign.</summary>
    public IReadOnlyList<RunSample> Stored { get; set; } = [];

    public bool IsWorse => _plans.Exists(plan => plan.IsWorse);

    /// <summary>The false-positive rate allowed for one plan's comparison.</summary>
    public double Significance => EvidenceThreshold.Run.Significance / shares;

    /// <param name="first">The candidate's run.</param>
    /// <param name="seconds">How long a run of the plan takes.</param>
    /// <param name="repeat">How many runs the user asked for.</param>
    /// <param name="fix">The cause that the candidate is meant to fix; null for none.</param>
    public PairedRuns Begin(RunSample first, double seconds = 1, int repeat = 1, SoughtCause? fix = null)
    {
        var runs = new PairedRuns(this, repeat, fix) { Seconds = seconds };
        _plans.Add(runs);
        runs.Add(first, isBase: false);
        return runs;
    }

    /// <summary>Returns the base's runs of all other plans, including cached ones.</summary>
    public List<RunSample> ListOtherRuns(PairedRuns asking) =>
        [.. Stored, .. _plans.Where(plan => plan != asking && plan.SharedProgram is null).SelectMany(plan => plan.Base)];

    /// <summary>
    /// Chooses the next run, or null. First the base build runs each undecided plan once, shortest first, since one
    /// result may settle other plans. Next comes the quickest plan that seems to have regressed, since one regression
    /// decides the verdict. Other plans get equal time. A cause of many plans is left to the quickest of them.
    /// </summary>
    /// <param name="running">The runs under way. A spare job runs the same plan on the other build.</param>
    public ComparisonTurn? Next(params IReadOnlyCollection<ComparisonTurn> running)
    {
        // A run under one plan may have settled a question of another.
        _plans.ForEach(plan => plan.Decide());
        if (IsWorse)
            return null;
        var turns =
            from plan in _plans
            where !plan.IsDone
            let seemsWorse = plan.SeemsWorse
            let spent = plan.Seconds * (seemsWorse ? 1 : plan.Base.Count + plan.Candidate.Count)
            from isBase in (bool[])[true, false]
            let isDue = isBase == plan.IsTurnOfBase
            where isDue || plan.MayRunAhead(isBase)
            orderby !plan.HasNewCause, IsLeftToQuickerPlan(plan), !isDue, plan.Base.Count > 0, !seemsWorse, spent
            select new ComparisonTurn(plan, isBase);
        return turns.Except(running).FirstOrDefault();
    }

    private bool IsLeftToQuickerPlan(PairedRuns plan) => _plans
        .Where(other => other.Seconds < plan.Seconds && !other.IsDone)
        .SelectMany(other => other.ListLikelyNewCauses())
        .Any(cause => cause.IsShownBy(plan.Candidate[0]) && IsWidespread(cause));

    private bool IsWidespread(SoughtCause cause) =>
        _plans.Count(plan => cause.IsShownBy(plan.Candidate[0])) >= WidespreadPlans
        && !_plans.Exists(plan => plan.Base.Any(cause.IsShownBy));
}
