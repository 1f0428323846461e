using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>The delays injected at a node's instrumented statements since the previous event of this type.</summary>
[EventType("slept-at-points")]
internal sealed record SleptAtPoints(ImmutableArray<PointSleep> Sleeps) : EventData
{
    public override string Describe() => $"sleeps at points: {Sleeps.Length}";
}
