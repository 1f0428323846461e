using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Generation;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans.Swarms;

/// <summary>
/// Makes a plan whose faults run in independent streams beside the life of the keys. It ends with a restart of every
/// node, so that the final reads must decrypt what was written under each key from what is on disk.
/// </summary>
public static class SwarmGenerator
{
    /// <summary>What such plans are called in a store and in a campaign.</summary>
    public const string Name = "swarm";

    private static readonly TimeSpan QuietInterval = TimeSpan.FromSeconds(5);

    /// <param name="seed">What chance comes from.</param>
    /// <param name="settings">As <see cref="SwarmSettings.Draw"/> gives them, or changed.</param>
    /// <param name="offer">What the node and the machine allow.</param>
    /// <exception cref="PlanException">A setting is out of its range.</exception>
    public static Plan Generate(ulong seed, PlanSettings settings, SwarmOffer offer)
    {
        PlanLimits.Check(settings);
        var draft = new Draft(settings, new SeededRandom(seed));
        offer = offer with { Faults = offer.Faults.RemoveAll(fault => !draft.Moments.Allows(fault)) };
        var faults = offer.Faults.Where(fault => settings.Faults.Contains(fault.Name)).ToLookup(KeyStream.IsTiedToRollout);

        var keys = new KeyStream(draft, offer);
        keys.Write([.. faults[true]]);
        var aimed = new AimedFaults(draft, faults[false].Append(offer.Kill).OfType<Fault>().Distinct());
        aimed.MeetKeySteps();
        var stacked = new StackedFaults(draft, offer);
        var streams = new FaultStreams(draft, aimed, stacked).Write(faults[false]).ToList();

        var quiet = AddQuietPeriods(draft);

        // The last restart gets no capture: the final one follows.
        var body = draft.Steps;
        AddEnding(draft, offer, [.. keys.Last, .. streams, .. aimed.Ends, .. quiet]);
        var steps = CapturePlacement.Add(body, settings.Captures, keys.CaptureFault).AddRange(draft.Steps.Skip(body.Length));
        var planned = steps.OfType<FaultBeginStep>().Select(step => step.Fault.Name).Distinct(StringComparer.Ordinal);
        var plan = new Plan { Version = Plan.CurrentVersion, Seed = seed, Settings = settings with { Faults = [.. planned] }, Steps = steps };
        PlanValidator.Validate(plan, "generated plan");
        return plan;
    }

    /// <summary>Each follows a fault that may leave a node stuck, some seconds after the one before.</summary>
    private static List<string> AddQuietPeriods(Draft draft)
    {
        var (ids, last) = (new List<string>(), TimeSpan.Zero);
        foreach (var fault in draft.Faults.Where(fault => fault.Fault.DisablesNodes || fault.Fault.TransfersLeadership).OrderBy(fault => fault.To))
        {
            if (fault.To < last + QuietInterval || fault.To > draft.End)
                continue;
            last = fault.To;
            var when = new Trigger { After = [fault.EndId] };
            ids.Add(draft.AddWait(fault.To, $"{fault.Id}-quiet", when, isQuiet: true));
        }

        return ids;
    }

    private static void AddEnding(Draft draft, SwarmOffer offer, ImmutableArray<string> last)
    {
        draft.AddWait(TimeSpan.MaxValue, "calm", new Trigger { At = draft.End, After = last }, isQuiet: true);
        var when = new Trigger { After = ["calm"] };
        if (offer.Kill is { } kill)
        {
            var restart = Episode.Of(kill with { Targets = NodeIds.All(draft.Settings.Nodes) }, TimeSpan.Zero);
            when = new Trigger { After = [draft.AddFault(TimeSpan.MaxValue, restart, when).EndId], Leader = true };
        }

        draft.AddWait(TimeSpan.MaxValue, "end", when, isQuiet: false);
    }
}
