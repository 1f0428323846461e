using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Witnesses;

/// <summary>Confirms that a fault took effect, using measurements that the fault itself records.</summary>
internal static class EffectWitness
{
    /// <summary>Creates a check that the fault reported an effect through <see cref="Record"/>.</summary>
    /// <param name="missing">The message to show if it did not.</param>
    /// <param name="moment">When to check.</param>
    public static Witness Of(Effect effect, string missing, WitnessMoment moment = WitnessMoment.Injected) => Witness.Of(moment, trace =>
        trace.Events.Where(happened => happened.Name == trace.Fault.Name).Select(happened => happened.Data).OfType<EffectObserved>()
            .FirstOrDefault(observed => observed.Effect == effect) is { } seen
            ? Observation.Seen(seen.Describe())
            : Observation.Missing(missing));

    /// <summary>Records a fault's measured effect in the timeline, unless <c>count</c> is zero or negative.</summary>
    public static void Record(FaultScene scene, Fault fault, string node, Effect effect, long count = 1)
    {
        if (count > 0)
            scene.Evidence.Observed(fault.Name, scene.Node(node), new EffectObserved(effect, count));
    }
}
