namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>One phase's performance figures from an archived run.</summary>
/// <param name="Commit">The commit of the build under test; null if unknown.</param>
internal sealed record RunSpeed(DateTimeOffset Started, string? Commit, PhaseSpeed Speed);
