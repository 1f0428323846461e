namespace Elastickv.Jepsen.Harness.Records.Shrinking;

/// <summary>Whether one run of a plan reproduced the target failure.</summary>
/// <param name="Plan">The digest of the plan.</param>
/// <param name="Seconds">When the failure appeared, from the run's start; null if unknown.</param>
internal sealed record Showing(string Plan, bool IsShown, double? Seconds);
