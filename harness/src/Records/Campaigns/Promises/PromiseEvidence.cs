namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

/// <summary>A counter of a checker that proves that a promise was put to the test.</summary>
/// <param name="Checker">The checker's name.</param>
/// <param name="Counter">The counter's name in the checker's result.</param>
/// <param name="Label">What it counts, for a reader.</param>
internal sealed record PromiseEvidence(string Checker, string Counter, string Label);
