using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans.Swarms;

/// <summary>
/// Adds short faults triggered by elections, snapshot transfers, membership changes and admin calls. These windows last
/// milliseconds, so timed faults rarely hit them.
/// </summary>
/// <param name="faults">The candidate faults.</param>
internal sealed class AimedFaults(Draft draft, IEnumerable<Fault> faults)
{
    private const int MaxKinds = 3;

    /// <summary>
    /// The candidate probabilities that an event triggers a fault. One is drawn for each kind of event.
    /// </summary>
    private static readonly double[] Shares = [0, 0.3, 0.6];

    /// <summary>How long before an admin call to inject a fault that should be active during it.</summary>
    private static readonly TimeSpan Lead = TimeSpan.FromSeconds(0.2);
    private static readonly TimeSpan ElectionTime = TimeSpan.FromSeconds(0.6);
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(1);

    private readonly List<Fault> _kinds = SwarmSettings.PickSubset(faults.Where(IsQuick), MaxKinds, draft.Random);
    private readonly Dictionary<Moment, double> _shares = Enum.GetValues<Moment>().ToDictionary(moment => moment, _ => draft.Random.Pick(Shares));

    /// <summary>The ids of the heal steps of the added faults.</summary>
    public List<string> Ends { get; } = [];

    /// <summary>Adds faults that overlap some of the key operations. Call this after adding all key steps.</summary>
    public void OverlapKeySteps()
    {
        var share = draft.Random.Pick(Shares);
        foreach (var (at, step) in draft.KeySteps.Skip(1).Where(_ => _kinds.Count > 0 && draft.Draw(share)))
            AimAt(step, at, draft.Random.Pick(_kinds));
    }

    /// <summary>Randomly adds a fault triggered by an event that <c>cause</c> provokes, such as an election.</summary>
    public void Follow(DraftFault cause)
    {
        if (_kinds.Count > 0 && ListMoments(cause.Fault) is { Count: > 0 } moments
            && draft.Random.Pick(moments) is var moment && draft.Draw(_shares[moment]))
            AimAt(moment, cause, draft.Random.Pick(_kinds));
    }

    /// <summary>Checks whether a fault takes effect immediately and can heal without a working cluster.</summary>
    private static bool IsQuick(Fault fault) =>
        fault is { NeedsCluster: false, NeedsEncryption: false, ForcesSnapshot: false }
            and { Group: FaultGroup.Process or FaultGroup.Network or FaultGroup.Disk };

    private static List<Moment> ListMoments(Fault fault) => fault switch
    {
        { WipesNodes: true } => [Moment.MembershipChange, Moment.SnapshotTransfer],
        { ForcesSnapshot: true } => [Moment.SnapshotTransfer],
        { TransfersLeadership: true } => [Moment.NewLeader],
        { StopsNodes: true, Targets: [FaultTarget.Leader] } => [Moment.Election, Moment.NewLeader],
        { DisablesNodes: true, Targets: [FaultTarget.Leader] } => [Moment.NewLeader],
        _ => [],
    };

    private void AimAt(Moment moment, DraftFault cause, Fault fault)
    {
        // A member that is being replaced is out of reach of other faults, and only a leader can hand over.
        var hitsLeader = fault.TransfersLeadership || (cause.Fault.WipesNodes && fault.ControlsProcess)
            || (moment is Moment.SnapshotTransfer or Moment.MembershipChange && draft.Draw(0.4));
        var isAtHealing = cause.Fault.ForcesSnapshot || cause.Fault is { WipesNodes: true, StopsNodes: true };
        var when = new Trigger { During = isAtHealing ? cause.EndId : cause.Id, On = moment, Delay = draft.Chance.Seconds(0, 0.03) };
        Add(cause.From, fault, hitsLeader ? FaultTarget.Leader : FaultTarget.Observed, when, isAtHealing ? cause.To - cause.From : ElectionTime);
    }

    private void AimAt(RolloutStep step, TimeSpan at, Fault fault)
    {
        var when = draft.Random.NextBoolean()
            ? new Trigger { During = step.Id, Delay = draft.Chance.Seconds(0.001, 0.03) }
            : step.When with { At = step.When.At - Lead };
        Add(at, fault, fault.TransfersLeadership ? FaultTarget.Leader : draft.Chance.AnyNode(), when, TimeSpan.Zero);
    }

    private void Add(TimeSpan at, Fault fault, string target, Trigger when, TimeSpan wait)
    {
        var episode = draft.PlanEpisode(fault);
        var part = episode.Parts[0];
        var aimed = part with
        {
            Fault = part.Fault.Targets.Length > 1 ? part.Fault : part.Fault with { Targets = [target] },
            Begins = wait,
            Lasts = part.Lasts < Longest ? part.Lasts : Longest,
        };
        if (draft.Moments.AllowsAfter(episode, draft.StepsDoneAt(at)))
            Ends.Add(draft.AddFault(at, episode with { Parts = [aimed] }, when, mayCostQuorum: true).EndId);
    }
}
