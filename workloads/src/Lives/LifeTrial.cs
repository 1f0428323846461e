namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>The outcomes of one life on both builds.</summary>
/// <param name="Base">Null if there is no base.</param>
internal sealed record LifeTrial(Life Life, LifeOutcome? Base, LifeOutcome Candidate);
