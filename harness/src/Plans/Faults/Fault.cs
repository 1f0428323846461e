using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>
/// A fault that can be injected and healed. Its settable properties are its parameters, and are stored in plans.
/// How a node reacts is recorded as evidence and never thrown. <see cref="EndAsync"/> must be safe to call even if
/// <see cref="BeginAsync"/> did not finish.
/// </summary>
public abstract record Fault
{
    /// <summary>As plans, timelines and <c>--faults</c> spell it.</summary>
    public abstract string Name { get; }

    /// <summary>What it is done to, such as <c>nodes</c>: <c>--faults</c> takes a whole group, too.</summary>
    public abstract string Group { get; }

    /// <summary>Its description in the help and the manual.</summary>
    public abstract string Summary { get; }

    /// <summary>What it does to a cluster. The flags below follow from it, so a new fault need not set them.</summary>
    public virtual FaultTraits Traits => FaultTraits.None;

    /// <summary>The planted defect of the reference node that it brings out, if a test of its own does not.</summary>
    internal virtual FaultProof? Proof => null;

    /// <summary>The part of its nodes' disks to which writes fail, if it is only one.</summary>
    public virtual Place? FailingPlace => null;

    /// <summary>Whether a classic plan has it only if it is named.</summary>
    public virtual bool OnlyByName => (Traits & (FaultTraits.OnlyByName | FaultTraits.SwarmOnly)) != FaultTraits.None;

    /// <summary>Whether it keeps its nodes from touching their disks until it ends, so that those can be captured.</summary>
    public virtual bool StopsNodes => Traits.HasFlag(FaultTraits.Stops);

    /// <summary>Whether it writes into a stopped node's files what no node wrote. Then that disk is not captured, for it would be judged as the node's own.</summary>
    public virtual bool ForgesFiles => false;

    /// <summary>Whether each node must have a file system of its own, whose power can be cut.</summary>
    public virtual bool NeedsVolumes => false;

    /// <summary>Whether nodes lose their disks and join the group anew.</summary>
    public virtual bool WipesNodes => Traits.HasFlag(FaultTraits.Wipes);

    /// <summary>The step of the rollout, one of <see cref="RolloutAction"/>, before which it makes no sense; null for none.</summary>
    public virtual string? After => null;

    /// <summary>Whether it ends a node's process and starts it again.</summary>
    public virtual bool RestartsNodes => StopsNodes || WipesNodes || Traits.HasFlag(FaultTraits.Restarts);

    /// <summary>Whether it keeps its nodes from taking part in the group while it lasts.</summary>
    public virtual bool DisablesNodes => StopsNodes || RestartsNodes || Traits.HasFlag(FaultTraits.Disables);

    /// <summary>Whether its nodes get a snapshot when it is healed, which replaces what their disks held.</summary>
    public virtual bool ForcesSnapshot => Traits.HasFlag(FaultTraits.ForcesSnapshot);

    /// <summary>Whether its effect depends on timing, so that one witnessed injection stands for all of a plan.</summary>
    public virtual bool IsSporadic => Traits.HasFlag(FaultTraits.Sporadic);

    /// <summary>Whether it asks a leader to transfer its leadership.</summary>
    public virtual bool TransfersLeadership => Traits.HasFlag(FaultTraits.TransfersLeadership);

    /// <summary>Whether it gives the Raft groups different leaders.</summary>
    public virtual bool ScattersLeaders => false;

    /// <summary>Whether it may take a rollout step before the plan does.</summary>
    public virtual bool MayTakeStep => false;

    /// <summary>Whether it makes no sense on a cluster without encryption.</summary>
    public virtual bool NeedsEncryption => After is not null;

    /// <summary>The admin call that it sends and a node may lack, one of <see cref="AdminCall"/>; null for none.</summary>
    public virtual string? OptionalCall => null;

    /// <summary>Whether a random plan that avoids known issues must still do it to the leader at least once.</summary>
    public virtual bool IsEssential => false;

    /// <summary>Whether a plan whose faults the suite chooses has it at least once after encryption is on.</summary>
    public virtual bool IsDueAfterCutover => false;

    /// <summary>The stream of a swarm plan that it belongs to: its group, with partitions apart from other link faults.</summary>
    internal string Stream => Group == FaultGroup.Network && DisablesNodes ? "partition" : Group;

    /// <summary>Whether it leaves its nodes running and connected, so that a rule for all faults spares it.</summary>
    internal virtual bool IsHarmless => false;

    internal bool RunsAlone => Traits.HasFlag(FaultTraits.RunsAlone);

    /// <summary>Whether it decides if its nodes run, so that no other such fault may have them.</summary>
    internal bool ControlsProcess => StopsNodes || RestartsNodes;

    /// <summary>Whether its nodes get back only with the help of a working cluster.</summary>
    internal bool NeedsCluster => WipesNodes || (NeedsEncryption && RestartsNodes);

    /// <summary>The nodes that it targets, by id or role; see <see cref="FaultTarget"/>.</summary>
    [JsonPropertyOrder(-1)]
    public ImmutableArray<string> Targets { get; init; } = [];

    /// <summary>The ids of the nodes that the targets stand for, once it begins.</summary>
    [JsonIgnore]
    public ImmutableArray<string> Nodes { get; init; } = [];

    /// <summary>Why it cannot be done on such a machine; null if it can. What cannot be done is put on record and not begun.</summary>
    public virtual Obstacle? ObstacleOn(MachineAbilities machine) => null;

    /// <summary>What such a node lacks for it, by its own <c>--help</c>; null if it lacks nothing.</summary>
    public virtual Obstacle? ObstacleIn(NodeAbilities node) => null;

    /// <summary>Whether it works on the KEK file, and so needs one.</summary>
    public virtual bool NeedsKekFile => false;

    /// <summary>
    /// Whether it changes a node's build. The catalogue has two such faults: first the upgrade, then the rollback.
    /// </summary>
    public virtual bool UpgradesNode => false;

    /// <summary>Why it does not fit a cluster with these settings; null if it does.</summary>
    public virtual Obstacle? ObstacleWith(PlanSettings settings) =>
        WipesNodes && settings.GroupCount > 1
            ? new Obstacle("a node cannot join several Raft groups", "leave out the fault or --groups")
        : NeedsKekFile && settings.KekService is not null
            ? new Obstacle("it needs a KEK file", "leave out the fault or --kek-service")
        : null;

    /// <summary>Whether a generated plan with these settings may choose it without being asked by name.</summary>
    public virtual bool IsUsualWith(PlanSettings settings) => true;

    /// <summary>Draws its targets, parameters and duration for a random plan.</summary>
    public abstract Episode PlanEpisode(Chance chance);

    /// <summary>
    /// A combination with other wanted faults that finds more than each alone; null if there is none. It replaces the
    /// first ordinary episode, and is repeated if there is time.
    /// </summary>
    public virtual Episode? PlanTogether(Chance chance, ImmutableArray<Fault> wanted) => null;

    /// <summary>Whether no random plan goes without it where the choice is left to the suite.</summary>
    public virtual bool InEveryPlan => false;

    /// <summary>
    /// The episode that follows every rollout step from <see cref="After"/> on, to expose damage that the step did.
    /// Null for a fault that may be planned at any time.
    /// </summary>
    public virtual Episode? PlanBehindStep(Chance chance) => null;

    /// <summary>What must be observed for it to count as tested: all of these. A fault without any never counts.</summary>
    public virtual ImmutableArray<Witness> Witnesses() => [];

    /// <summary>Runs while the nodes are still stopped and empty.</summary>
    internal virtual Task BeforeFirstStartAsync(ICluster cluster, CancellationToken cancellationToken) =>
        Task.CompletedTask;

    /// <summary>Injects the fault. Returns a note for the timeline, or null.</summary>
    public abstract Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken);

    /// <summary>Heals the fault. Returns a note for the timeline, or null.</summary>
    public abstract Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken);
}
