namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>The outcomes of one life on the base and candidate builds.</summary>
/// <param name="Base">Null if there is no base, or if it lacks an earlier step.</param>
internal sealed record LifeTrial(Life Life, LifeOutcome? Base, LifeOutcome Candidate, TrialKind Kind = TrialKind.First)
{
    /// <summary>Whether only the candidate crashed on damage. Without damage, any exit is a violation.</summary>
    public bool HasNewCrashOnDamage => Life.IsDamaged && Candidate.HasCrashed && Base is { HasCrashed: false };

    public bool Differs => Base is { } old && old != Candidate
        && LifeOutcome.Fields.Any(name => !old[name].SetEquals(Candidate[name]));
}
