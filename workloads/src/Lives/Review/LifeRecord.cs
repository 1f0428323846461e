using Elastickv.Jepsen.Checker.Verdicts.Rulings;

namespace Elastickv.Jepsen.Workloads.Lives.Review;

/// <summary>The trials of one life. Of a first trial that shows nothing, only what later steps need is kept.</summary>
internal sealed class LifeRecord(Life life)
{
    private const int MaxVoidTrials = 8;

    public Life Life => life;

    public List<LifeTrial> Trials { get; } = [];

    /// <inheritdoc cref="StepComparison.DigestKeys"/>
    public int? Keys { get; private set; }

    /// <summary>The number of trials that showed nothing, and were not kept.</summary>
    public int CleanTrials { get; private set; }

    /// <summary>Whether both builds have served with the same keys in a trial that was not kept.</summary>
    public bool HasEqualKeys { get; private set; }

    /// <summary>Whether so many trials were void that another would be too.</summary>
    public bool IsMostlyVoid => Trials.Count(one => one.Candidate.IsVoid || one.Base?.IsVoid == true) >= MaxVoidTrials;

    /// <summary>The last review, with everything that it was made from.</summary>
    public (StepReview Review, object Inputs)? Cached { get; set; }

    public static bool ServesWithKeys(LifeOutcome outcome) =>
        outcome[LifeOutcome.Keys].Count > 0 && new StepCourse(outcome).Runs;

    /// <summary>Counts the given trials that show something, together with those that were not kept.</summary>
    public Tally Count(IEnumerable<LifeTrial> trials, Func<LifeTrial, bool> shows) =>
        trials.Aggregate(new Tally(0, CleanTrials), (sum, trial) => sum.Add(shows(trial)));

    public void Add(LifeTrial trial)
    {
        Keys ??= StepComparison.DigestKeys(trial.Candidate);
        if (Trials is not [] || trial.Kind != TrialKind.First || trial.Differs || trial.Missed is not null
            || trial.Candidate[LifeOutcome.Violations].Count > 0)
        {
            Trials.Add(trial);
            return;
        }

        CleanTrials++;
        HasEqualKeys |= trial.Base is not null && ServesWithKeys(trial.Base);
    }
}
