using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Generation;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans.Swarms;

/// <summary>
/// Generates swarm-testing plans, in which independent fault streams run concurrently with key operations.
/// </summary>
/// <remarks>
/// <see cref="KeyStream"/> schedules the key operations in a <see cref="Draft"/>. <see cref="FaultStreams"/> adds timed
/// faults, <see cref="AimedFaults"/> event-triggered ones, and <see cref="StackedFaults"/> overlapping ones on a single
/// node. <see cref="Ending"/> closes the plan.
/// </remarks>
internal static class SwarmGenerator
{
    /// <summary>The name of swarm runs in stores and campaigns.</summary>
    public const string Name = "swarm";

    private static readonly TimeSpan QuietInterval = TimeSpan.FromSeconds(5);

    /// <param name="settings">Usually the result of <see cref="SwarmSettings.Draw"/>.</param>
    /// <param name="offer">What the node and the machine allow.</param>
    /// <exception cref="PlanException">A setting is out of its range.</exception>
    public static Plan Generate(ulong seed, PlanSettings settings, SwarmOffer offer)
    {
        PlanLimits.Check(settings);
        var draft = new Draft(settings, new SeededRandom(seed));
        offer = offer with { Faults = offer.Faults.RemoveAll(fault => !draft.Moments.Allows(fault)) };
        var drawn = offer.Faults.Where(fault => settings.Faults.Contains(fault.Name)).ToLookup(fault => fault.RunsAlone);
        var faults = drawn[false].ToLookup(KeyStream.IsTiedToRollout);

        var keys = new KeyStream(draft, offer);
        keys.Write([.. faults[true]]);
        var aimed = new AimedFaults(draft, faults[false].Append(offer.Kill).OfType<Fault>().Distinct());
        aimed.OverlapKeySteps();
        var upgrades = UpgradeStream.Write(draft, offer);
        var stacked = new StackedFaults(draft, offer);
        var streams = new FaultStreams(draft, aimed, stacked).Write(faults[false]).ToList();

        var quiet = AddQuietPeriods(draft, offer);
        var ending = new Ending(draft, offer);
        ending.Write([.. keys.Last, .. streams, .. upgrades, .. aimed.Ends, .. quiet], drawn[true]);

        // The last restart gets no capture: the final one follows.
        var body = draft.Steps;
        ending.WriteRestart();
        var steps = CapturePlacement.Add(body, settings.Captures, [keys.CaptureFault, .. ending.Captures])
            .AddRange(draft.Steps.Skip(body.Length));
        settings = settings with { Faults = PlanBuilder.ListFaults(steps) };
        var plan = new Plan { Version = Plan.CurrentVersion, Seed = seed, Settings = settings, Steps = steps };
        PlanValidator.Validate(plan, "generated plan");
        return plan;
    }

    /// <summary>
    /// Adds fault-free periods, some seconds apart, after faults that may leave a node stuck. Returns the ids of the
    /// added steps.
    /// </summary>
    private static List<string> AddQuietPeriods(Draft draft, SwarmOffer offer)
    {
        var (ids, last) = (new List<string>(), TimeSpan.Zero);
        foreach (var fault in draft.Faults.Where(fault => fault.Fault.DisablesNodes || fault.Fault.TransfersLeadership).OrderBy(fault => fault.To))
        {
            if (fault.To < last + QuietInterval || fault.To > draft.End)
                continue;
            last = fault.To;
            var when = new Trigger { After = [fault.EndId] };
            ids.Add(draft.AddWait(fault.To, $"{fault.Id}-quiet", when, isQuiet: true));
            if (offer.PlanLead(fault) is { } lead && draft.Moments.AllowsAfter(lead, draft.StepsDoneAt(fault.To)))
                ids.Add(draft.AddFault(fault.To, lead, new Trigger { After = [ids[^1], fault.EndId] }).EndId);
        }

        return ids;
    }
}
