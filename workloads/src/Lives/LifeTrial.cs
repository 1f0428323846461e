namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>The outcomes of one lifecycle test on the base and candidate builds.</summary>
/// <param name="Base">Null if there is no base.</param>
internal sealed record LifeTrial(Life Life, LifeOutcome? Base, LifeOutcome Candidate)
{
    /// <summary>Whether only the candidate crashed after a fault. Without a fault, any exit is a violation.</summary>
    public bool HasNewCrashOnDamage => Life.Fault is not null && Candidate.HasCrashed && Base is { HasCrashed: false };
}
