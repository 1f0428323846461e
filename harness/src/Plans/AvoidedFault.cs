using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>
/// A rule that excludes a fault, for the whole run unless <see cref="From"/> or <see cref="Until"/> is set.
/// </summary>
/// <param name="Fault">
/// The name of a fault or of a group of faults, or <see cref="All"/>, <see cref="Restarts"/> or <see cref="Transfers"/>.
/// </param>
internal sealed record AvoidedFault(string Fault)
{
    /// <summary>Selects every fault except those marked harmless.</summary>
    public const string All = "all";

    /// <summary>Selects every fault that starts a node again.</summary>
    public const string Restarts = "restarts";

    /// <summary>Selects every fault that asks for a leadership transfer.</summary>
    public const string Transfers = "transfers";

    /// <summary>Selects every fault that can make a node fall behind the leader's log.</summary>
    internal const string Lagging = "lagging-nodes";

    /// <summary>Selects every fault after which a node is sure to get a snapshot.</summary>
    internal const string Snapshots = "snapshot-installs";

    /// <summary>Selects every fault after which a node joins with an empty disk.</summary>
    internal const string Joins = "joins";

    /// <summary>The one variant of the fault that is avoided; null for all of them.</summary>
    public string? Way { get; init; }

    /// <summary>A fault or group that is exempt from this rule; null for none.</summary>
    public string? Except { get; init; }

    /// <summary>The rollout step from whose start the fault is avoided; null for the start of the run.</summary>
    public string? From { get; init; }

    /// <summary>The rollout step until whose end the fault is avoided; null for the end of the run.</summary>
    public string? Until { get; init; }

    /// <summary>
    /// Whether the exclusion lasts beyond <see cref="Until"/> until every node is in the writer registry.
    /// </summary>
    public bool Registered { get; init; }

    /// <summary>
    /// Whether the exclusion lasts until every running node has a snapshot taken after the Raft cutover.
    /// </summary>
    public bool SnapshotAfterCutover { get; init; }

    /// <summary>
    /// The number of further log entries that every running node must apply before the exclusion ends.
    /// </summary>
    public int Entries { get; init; }

    /// <summary>The delay before the exclusion ends once its other conditions are met.</summary>
    public double Seconds { get; init; }

    /// <summary>
    /// Whether matching faults are spaced apart after step <see cref="From"/>. This rule's conditions, such as
    /// <c>Entries</c>, must be met again after each fault.
    /// </summary>
    public bool Spaced { get; init; }

    /// <summary>
    /// Whether every running node must have applied the step <see cref="Until"/> before the fault is allowed again.
    /// </summary>
    internal bool AwaitsCatchUp => Fault is Lagging or Snapshots;

    /// <summary>The position of <see cref="From"/> among the rollout's steps; -1 for the start of the run.</summary>
    internal int First => From is null ? -1 : RolloutAction.Position(From);

    /// <summary>The position of <see cref="Until"/> among the rollout's steps.</summary>
    internal int Last => Until is null ? int.MaxValue : RolloutAction.Position(Until);

    /// <summary>
    /// Checks whether the rule matches a fault. A rule for one variant matches only faults that have been given
    /// targets.
    /// </summary>
    internal bool Selects(Fault fault) =>
        SelectsKind(fault) && (Way is null || (!fault.Targets.IsEmpty && (fault as IHasWays)?.Way == Way));

    internal bool SelectsKind(Fault fault) => Except != fault.Name && Except != fault.Group && Fault switch
    {
        All => !fault.IsHarmless,
        Restarts => fault.RestartsNodes,
        Transfers => fault.TransfersLeadership,
        Lagging => fault.DisablesNodes || fault.Group is FaultGroup.Network or FaultGroup.Disk,
        Joins => fault.WipesNodes,
        Snapshots => fault.ForcesSnapshot || fault.WipesNodes,
        _ => Fault == fault.Name || Fault == fault.Group,
    };

    /// <summary>Checks whether the rule applies once the given number of rollout steps have completed.</summary>
    internal bool AppliesAfter(int stepsDone) => First < stepsDone && stepsDone <= Last;

    /// <summary>Checks whether the rule applies during the rollout step at this position.</summary>
    internal bool AppliesDuring(int position) => First <= position && position <= Last;

    internal string DescribeWindow()
    {
        var way = (Way is null ? "" : $" as \"{Way}\"") + (Except is null ? "" : $" (except {Except})");
        if (From is null && Until is null)
            return $"never injected{way}";
        var from = From is null ? "" : $" from the start of {From}";
        if (Until is null)
            return $"not injected{way}{from} onwards";
        var waits = Registered || SnapshotAfterCutover || Entries > 0 || Seconds > 0;
        return $"not injected{way}{from} until {(waits ? "shortly after " : "")}the end of {Until}"
            + (Spaced ? ", nor in quick succession" : "");
    }
}
