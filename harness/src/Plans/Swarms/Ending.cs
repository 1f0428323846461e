using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans.Swarms;

/// <summary>
/// Adds a swarm plan's final sequential steps: exclusive faults, a start with only the new KEK, and a restart of every
/// node. The final reads must then decrypt every value from disk.
/// </summary>
internal sealed class Ending(Draft draft, SwarmOffer offer)
{
    /// <summary>
    /// The number of log entries to wait for after a recovered node becomes leader, so that the node encrypts and
    /// serves data.
    /// </summary>
    private const int Entries = 30;

    /// <summary>A sentinel time that sorts the final steps after all others.</summary>
    private static readonly TimeSpan Last = TimeSpan.FromDays(365);

    private string _previous = "";

    /// <summary>The faults during which a disk is captured: before and after each snapshot install.</summary>
    public List<string> Captures { get; } = [];

    /// <param name="streams">The last step of every stream.</param>
    /// <param name="faults">The faults that run alone.</param>
    public void Write(ImmutableArray<string> streams, IEnumerable<Fault> faults)
    {
        _previous = draft.AddWait(Last, "calm", new Trigger { At = draft.End, After = streams }, isQuiet: true);
        foreach (var episode in faults.Select(draft.PlanEpisode).Where(IsAllowed))
            AddDamageChecks(Add(episode));
        if (draft.KeySteps.Find(key => key.Step.Action == RolloutAction.RewrapKeys).Step is { } rewrap
            && offer.OnlyNextKek is { } restart)
        {
            Add(Episode.Of(restart with { Targets = [draft.Chance.AnyNode()] }, TimeSpan.Zero), rewrap.Id);
        }
    }

    public void WriteRestart()
    {
        if (offer.Kill is { } kill)
            Add(Episode.Of(kill with { Targets = NodeIds.All(draft.Settings.Nodes) }, TimeSpan.Zero));
        draft.AddWait(Last, "end", new Trigger { After = [_previous], Leader = true }, isQuiet: false);
    }

    private bool IsAllowed(Episode episode) => draft.Moments.AllowsAfter(episode, draft.Moments.Steps.Length);

    /// <summary>
    /// Adds steps that expose a fault's damage: a quiet period, captures, and a leadership transfer to the target. The
    /// target must catch up first, since a new leader would restart its replication.
    /// </summary>
    private void AddDamageChecks(DraftFault fault)
    {
        _previous = draft.AddWait(Last, $"{fault.Id}-quiet", new Trigger { After = [fault.EndId] }, isQuiet: true);
        ImmutableArray<string> victim = [FaultTarget.SameAs(fault.Id)];
        if (fault.Fault.ForcesSnapshot && offer.Pause is { } pause)
            Captures.AddRange(fault.Id, Add(Episode.Of(pause with { Targets = victim }, TimeSpan.Zero)).Id);
        if (offer.PlanLead(fault) is { } lead && IsAllowed(lead))
        {
            var served = new Trigger { After = [Add(lead).EndId], Entries = Entries };
            _previous = draft.AddWait(Last, $"{fault.Id}-served", served, isQuiet: false);
        }
    }

    private DraftFault Add(Episode episode, params IEnumerable<string> needed)
    {
        var fault = draft.AddFault(Last, episode, new Trigger { After = [_previous, .. needed] });
        _previous = fault.EndId;
        return fault;
    }
}
