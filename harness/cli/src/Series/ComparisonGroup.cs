namespace Elastickv.Jepsen.Cli.Series;

/// <summary>The comparisons of one command. They share its error rate, its time, and what the base has shown.</summary>
/// <param name="shares">Into how many parts the error rate is divided: one for each plan of each shard.</param>
internal sealed class ComparisonGroup(int shares)
{
    private readonly List<(PairedRuns Runs, double Seconds)> _plans = [];

    /// <summary>How often the comparison of one plan may blame an unchanged build.</summary>
    public double Significance => DecisionRule.Significance / shares;

    /// <summary>Begins the comparison of a plan.</summary>
    /// <param name="first">The candidate's run.</param>
    /// <param name="seconds">How long a run of the plan takes.</param>
    /// <param name="repeat">How many runs the user asked for.</param>
    /// <param name="fix">The cause that the candidate is meant to fix; null for none.</param>
    public PairedRuns Begin(RunSample first, double seconds = 1, int repeat = 1, SoughtCause? fix = null)
    {
        var runs = new PairedRuns(this, repeat, fix);
        _plans.Add((runs, seconds));
        runs.Add(first);
        return runs;
    }

    /// <summary>Whether the base has shown a cause under a plan other than this one.</summary>
    public bool IsShownElsewhere(SoughtCause cause, PairedRuns asking) =>
        _plans.Exists(plan => plan.Runs != asking && plan.Runs.Base.Any(cause.IsShownBy));

    /// <summary>
    /// The comparison that gets the next run; null if none does. The base runs every plan once. The quickest likely
    /// regression follows, because one decides the command. The rest get equal time, so a rare bug starves no other.
    /// </summary>
    public PairedRuns? Next()
    {
        // A run under one plan may have settled a question of another.
        _plans.ForEach(plan => plan.Runs.Decide());
        if (_plans.Exists(plan => plan.Runs.IsWorse))
            return null;
        return _plans.Where(plan => !plan.Runs.IsDone)
            .OrderBy(plan => plan.Runs.Base.Count > 0)
            .ThenBy(plan => !plan.Runs.SeemsWorse)
            .ThenBy(plan =>
                plan.Seconds * (plan.Runs.SeemsWorse ? 1 : plan.Runs.Base.Count + plan.Runs.Candidate.Count))
            .Select(plan => plan.Runs)
            .FirstOrDefault();
    }
}
