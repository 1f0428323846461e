using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Witnesses;

/// <summary>Witnesses of what only the fault itself can measure.</summary>
internal static class EffectWitness
{
    /// <summary>The fault recorded an effect by <see cref="Record"/>.</summary>
    /// <param name="effect">Which one.</param>
    /// <param name="missing">The evidence if it did not.</param>
    /// <param name="moment">By when.</param>
    public static Witness Of(Effect effect, string missing, WitnessMoment moment = WitnessMoment.Injected) => Witness.Of(moment, trace =>
        trace.Events.Where(happened => happened.Name == trace.Fault.Name).Select(happened => happened.Data).OfType<EffectObserved>()
            .FirstOrDefault(observed => observed.Effect == effect) is { } seen
            ? Observation.Seen(seen.Describe())
            : Observation.Missing(missing));

    /// <summary>Records that a fault measured an effect, if it did so at least once.</summary>
    public static void Record(FaultScene scene, Fault fault, string node, Effect effect, long count = 1)
    {
        if (count > 0)
            scene.Evidence.Observed(fault.Name, scene.Node(node), new EffectObserved(effect, count));
    }
}
