namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

/// <summary>A checker counter that shows that a guarantee was exercised.</summary>
/// <param name="Counter">The counter's name in the checker's result.</param>
/// <param name="Label">The counter's description in reports.</param>
internal sealed record PromiseEvidence(string Checker, string Counter, string Label);
