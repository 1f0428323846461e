using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>The sleeps of a node since its last such event.</summary>
[EventType("slept-at-points")]
internal sealed record SleptAtPoints(ImmutableArray<PointSleep> Sleeps) : EventData
{
    public override string Describe() => $"sleeps at points: {Sleeps.Length}";
}
