using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Keys;

/// <summary>A key service fault that must not affect running nodes.</summary>
/// <typeparam name="TEvent">The event that confirms the injection.</typeparam>
internal abstract record KeyServiceFault<TEvent> : Fault
    where TEvent : EventData
{
    public override ImmutableArray<Witness> Witnesses() =>
    [
        Witness.Of(WitnessMoment.Injected, trace =>
            trace.Events.Select(entry => entry.Data).OfType<TEvent>().FirstOrDefault() is { } seen
                ? Observation.Seen(seen.Describe()!)
                : Observation.Missing("the key service did not change")),
    ];

    public override Obstacle? ObstacleWith(PlanSettings settings) =>
        settings.KekService is null ? new Obstacle("it needs a key service", "add --kek-service vault") : null;
}
