namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>One phase's performance figures from an archived run.</summary>
internal sealed record RunSpeed(DateTimeOffset Started, ArchivedBuild Build, PhaseSpeed Speed);
