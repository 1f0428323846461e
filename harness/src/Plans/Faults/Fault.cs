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
internal abstract record Fault
{
    /// <summary>The name used in plans, timelines and <c>--faults</c>.</summary>
    public abstract string Name { get; }

    /// <summary>The fault's category, such as <c>network</c>, which <c>--faults</c> also accepts.</summary>
    public abstract string Group { get; }

    /// <summary>The description shown in the help and the manual.</summary>
    public abstract string Summary { get; }

    /// <summary>
    /// The fault's effects on the cluster, from which properties such as <c>StopsNodes</c> are derived.
    /// </summary>
    public virtual FaultTraits Traits => FaultTraits.None;

    /// <summary>
    /// The planted defect that this fault is known to expose in the reference node; null if a dedicated test verifies
    /// the fault instead.
    /// </summary>
    internal virtual FaultProof? Proof => null;

    /// <summary>The part of the targets' disks where writes fail, if limited to one part.</summary>
    public virtual Place? FailingPlace => null;

    /// <summary>Whether classic (non-swarm) plans include the fault only when the user names it.</summary>
    public virtual bool OnlyByName => (Traits & (FaultTraits.OnlyByName | FaultTraits.SwarmOnly)) != FaultTraits.None;

    /// <summary>
    /// Whether the targets cannot write to disk until the fault is healed, so that their disks can be captured.
    /// </summary>
    public virtual bool StopsNodes => Traits.HasFlag(FaultTraits.Stops);

    /// <summary>
    /// Whether the fault tampers with a stopped node's files. Such a disk is not captured, because checkers would blame
    /// the node for its contents.
    /// </summary>
    public virtual bool ForgesFiles => false;

    /// <summary>Whether each node must have a file system of its own, whose power can be cut.</summary>
    public virtual bool NeedsVolumes => false;

    /// <summary>Whether nodes lose their disks and join the group anew.</summary>
    public virtual bool WipesNodes => Traits.HasFlag(FaultTraits.Wipes);

    /// <summary>The <see cref="RolloutAction"/> that must precede the fault; null for none.</summary>
    public virtual string? After => null;

    /// <summary>Whether the fault ends and restarts a node's process.</summary>
    public virtual bool RestartsNodes => StopsNodes || WipesNodes || Traits.HasFlag(FaultTraits.Restarts);

    /// <summary>Whether the targets cannot take part in Raft while the fault is active.</summary>
    public virtual bool DisablesNodes => StopsNodes || RestartsNodes || Traits.HasFlag(FaultTraits.Disables);

    /// <summary>Whether the targets receive a snapshot after healing, which replaces their stored data.</summary>
    public virtual bool ForcesSnapshot => Traits.HasFlag(FaultTraits.ForcesSnapshot);

    /// <summary>Whether the fault's effect depends on timing, so that observing it once per plan suffices.</summary>
    public virtual bool IsSporadic => Traits.HasFlag(FaultTraits.Sporadic);

    public virtual bool TransfersLeadership => Traits.HasFlag(FaultTraits.TransfersLeadership);

    /// <summary>Whether the fault moves the Raft groups' leaders to different nodes.</summary>
    public virtual bool ScattersLeaders => false;

    /// <summary>Whether the fault may perform a rollout step ahead of the plan.</summary>
    public virtual bool MayTakeStep => false;

    public virtual bool NeedsEncryption => After is not null;

    /// <summary>The <see cref="AdminCall"/> that the fault requires and a build may lack; null for none.</summary>
    public virtual string? OptionalCall => null;

    /// <summary>
    /// Whether a random plan that avoids known issues must still apply the fault to the leader at least once.
    /// </summary>
    public virtual bool IsEssential => false;

    /// <summary>
    /// Whether plans with automatically chosen faults must include this one after encryption is enabled.
    /// </summary>
    public virtual bool IsDueAfterCutover => false;

    /// <summary>
    /// The name of the fault sequence in which a swarm plan runs this fault. Each fault category has one concurrent
    /// sequence, and partitions have their own.
    /// </summary>
    internal string Stream => Group == FaultGroup.Network && DisablesNodes ? "partition" : Group;

    /// <summary>
    /// Whether the targets stay running and connected. Such a fault is allowed even where a rule excludes all faults.
    /// </summary>
    internal virtual bool IsHarmless => false;

    /// <summary>Whether requests must still succeed during this fault.</summary>
    internal virtual bool ExpectsService => Group == FaultGroup.Clients;

    internal bool RunsAlone => Traits.HasFlag(FaultTraits.RunsAlone);

    /// <summary>
    /// Whether the fault stops or restarts its targets, which therefore cannot be shared with another such fault.
    /// </summary>
    internal bool ControlsProcess => StopsNodes || RestartsNodes;

    /// <summary>Whether the targets need a working cluster to recover.</summary>
    internal bool NeedsCluster => WipesNodes || (NeedsEncryption && RestartsNodes);

    /// <summary>The target nodes, by id or role; see <see cref="FaultTarget"/>.</summary>
    [JsonPropertyOrder(-1)]
    public ImmutableArray<string> Targets { get; init; } = [];

    /// <summary>The node ids to which the targets resolve at injection.</summary>
    [JsonIgnore]
    public ImmutableArray<string> Nodes { get; init; } = [];

    /// <summary>
    /// Returns why the machine does not support the fault, or null if it does. Unsupported faults are recorded and
    /// skipped.
    /// </summary>
    public virtual Obstacle? ObstacleOn(MachineAbilities machine) => null;

    /// <summary>Returns why the build does not support the fault, or null if it does.</summary>
    public virtual Obstacle? ObstacleIn(NodeAbilities node) => null;

    /// <summary>Whether the fault requires a KEK file instead of a key service.</summary>
    public virtual bool NeedsKekFile => false;

    /// <summary>
    /// Whether the fault changes a node's build. The catalogue has two such faults: first the upgrade, then the
    /// rollback.
    /// </summary>
    public virtual bool UpgradesNode => false;

    /// <summary>Returns why the fault is incompatible with the settings, or null if it is compatible.</summary>
    public virtual Obstacle? ObstacleWith(PlanSettings settings) =>
        WipesNodes && settings.GroupCount > 1
            ? new Obstacle("a node cannot join several Raft groups", "leave out the fault or --groups")
        : NeedsKekFile && settings.KekService is not null
            ? new Obstacle("it needs a KEK file", "leave out the fault or --kek-service")
        : null;

    /// <summary>
    /// Checks whether a generator may choose the fault under these settings without the user naming it.
    /// </summary>
    public virtual bool IsUsualWith(PlanSettings settings) => true;

    /// <summary>Chooses the fault's targets, parameters and duration for a random plan.</summary>
    public abstract Episode PlanEpisode(Chance chance);

    /// <summary>
    /// Plans this fault together with other requested faults, or returns null. The combination replaces the fault's
    /// first solo occurrence, and repeats if time allows.
    /// </summary>
    public virtual Episode? PlanTogether(Chance chance, ImmutableArray<Fault> wanted) => null;

    /// <summary>Whether every plan with automatically chosen faults includes this one.</summary>
    public virtual bool InEveryPlan => false;

    /// <summary>
    /// Plans the injection of this fault that follows each rollout step, starting with <see cref="After"/>, to expose
    /// the step's damage. Null if the fault may occur at any time.
    /// </summary>
    public virtual Episode? PlanBehindStep(Chance chance) => null;

    /// <summary>
    /// Returns the effects that must all be observed for the fault to count as tested. A fault with none never counts.
    /// </summary>
    public virtual ImmutableArray<Witness> Witnesses() => [];

    /// <summary>Prepares the cluster before the nodes first start, while their disks are empty.</summary>
    internal virtual Task BeforeFirstStartAsync(ICluster cluster, CancellationToken cancellationToken) =>
        Task.CompletedTask;

    /// <summary>Injects the fault. Returns a timeline note, or null.</summary>
    public abstract Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken);

    /// <summary>Heals the fault. Returns a note for the timeline, or null.</summary>
    public abstract Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken);
}
