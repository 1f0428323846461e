using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>
/// A fault that can be injected and healed. A new one needs a <see cref="Description"/>, <see cref="BeginAsync"/> and
/// <see cref="EndAsync"/>, and counts as tested once it has <see cref="Witnesses"/>. Its settable properties are its
/// parameters, and are stored in plans. How a node reacts is recorded as evidence and never thrown.
/// </summary>
internal abstract partial record Fault
{
    internal abstract FaultDescription Description { get; }

    /// <summary>The target nodes, by id or role; see <see cref="FaultTarget"/>.</summary>
    [JsonPropertyOrder(-1)]
    public ImmutableArray<string> Targets { get; init; } = [];

    /// <summary>The node ids to which the targets resolve at injection.</summary>
    [JsonIgnore]
    public ImmutableArray<string> Nodes { get; init; } = [];

    /// <summary>Injects the fault. Returns a note for the timeline, or null.</summary>
    public abstract Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken);

    /// <summary>
    /// Heals the fault, even if <see cref="BeginAsync"/> did not finish. Returns a note for the timeline, or null.
    /// </summary>
    public abstract Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken);

    /// <summary>
    /// Returns the effects that must all be observed for the fault to count as tested. A fault with none never counts.
    /// </summary>
    public virtual ImmutableArray<Witness> Witnesses() => [];

    /// <summary>Chooses the fault's targets, parameters and duration for a random plan.</summary>
    public virtual Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.AnyNode()] }, chance.Seconds(1, 2));

    /// <summary>
    /// Plans this fault together with other requested faults, or returns null. The combination replaces the fault's
    /// first solo occurrence, and repeats if time allows.
    /// </summary>
    public virtual Episode? PlanTogether(Chance chance, ImmutableArray<Fault> wanted) => null;

    /// <summary>
    /// Plans the injection of this fault that follows each rollout step, starting with <see cref="After"/>, to expose
    /// the step's damage. Null if the fault may occur at any time.
    /// </summary>
    public virtual Episode? PlanBehindStep(Chance chance) => null;

    /// <summary>
    /// Checks whether a generator may choose the fault under these settings without the user naming it.
    /// </summary>
    public virtual bool IsUsualWith(PlanSettings settings) => true;

    /// <summary>
    /// Returns why the machine does not support the fault, or null if it does. Unsupported faults are recorded and
    /// skipped.
    /// </summary>
    public virtual Obstacle? ObstacleOn(MachineAbilities machine) => null;

    /// <summary>Returns why the build does not support the fault, or null if it does.</summary>
    public virtual Obstacle? ObstacleIn(NodeAbilities node) => null;

    /// <summary>Returns why the fault is incompatible with the settings, or null if it is compatible.</summary>
    public virtual Obstacle? ObstacleWith(PlanSettings settings)
    {
        if (WipesNodes && settings.GroupCount > 1)
            return new Obstacle("a node cannot join several Raft groups", "leave out the fault or --groups");
        if (Has(FaultTraits.NeedsKekFile) && settings.KekService is not null)
            return new Obstacle("it needs a KEK file", "leave out the fault or --kek-service");
        return null;
    }

    /// <summary>Prepares the cluster before the nodes first start, while their disks are empty.</summary>
    internal virtual Task BeforeFirstStartAsync(ICluster cluster, CancellationToken cancellationToken) =>
        Task.CompletedTask;
}
