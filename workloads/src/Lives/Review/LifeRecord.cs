namespace Elastickv.Jepsen.Workloads.Lives.Review;

/// <summary>The trials of one life. Of a first trial that shows nothing, only what later steps need is kept.</summary>
internal sealed class LifeRecord(Life life)
{
    public Life Life => life;

    public List<LifeTrial> Trials { get; } = [];

    /// <inheritdoc cref="StepComparison.DigestKeys"/>
    public int? Keys { get; private set; }

    /// <summary>The number of trials that showed nothing, and were not kept.</summary>
    public int CleanTrials { get; private set; }

    /// <summary>Whether both builds have served with the same keys in a trial that was not kept.</summary>
    public bool HasEqualKeys { get; private set; }

    /// <summary>The last review, with everything that it was made from.</summary>
    public (StepReview Review, object Inputs)? Cached { get; set; }

    public static bool ServesWithKeys(LifeOutcome outcome) =>
        outcome[LifeOutcome.Keys].Count > 0 && new StepCourse(outcome).Runs;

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
