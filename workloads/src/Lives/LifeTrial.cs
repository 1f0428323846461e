namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>The outcomes of one life on the base and candidate builds.</summary>
/// <param name="Base">Null if there is no base, or if it lacks an earlier step.</param>
internal sealed record LifeTrial(Life Life, LifeOutcome? Base, LifeOutcome Candidate, TrialKind Kind = TrialKind.First)
{
    public bool Differs => Base is { } old && old != Candidate
        && (old.HasCrashed != Candidate.HasCrashed
            || LifeOutcome.Fields.Any(name => !old[name].SetEquals(Candidate[name])));

    /// <summary>What did not happen in a step that has missed its aim, or null. A new crash counts anyway.</summary>
    public string? Missed => Candidate.HasCrashed && Base is { HasCrashed: false }
        ? null
        : Candidate[LifeOutcome.Missed].Concat(Base?[LifeOutcome.Missed] ?? Candidate[LifeOutcome.Missed])
            .FirstOrDefault();
}
