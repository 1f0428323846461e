namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>The outcomes of one lifecycle test on the base and candidate builds.</summary>
/// <param name="Base">Null if there is no base.</param>
internal sealed record LifeTrial(Life Life, LifeOutcome? Base, LifeOutcome Candidate);
