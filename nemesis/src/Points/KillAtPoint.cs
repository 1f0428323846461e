using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Points;

/// <summary>
/// Makes an instrumented node kill itself before a chosen statement. Its supervisor restarts it immediately.
/// </summary>
internal sealed record KillAtPoint : PointFault
{
    /// <summary>How many applied log entries to wait for the node to kill itself before the fault is healed.</summary>
    private const ulong FiringEntries = 300;

    private static readonly TimeSpan FiringTimeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan AskTimeout = TimeSpan.FromSeconds(1);

    internal override FaultDescription Description => new()
    {
        Name = "kill-at-point",
        Group = FaultGroup.Process,
        Summary = "Makes an instrumented node kill itself before a statement, by default before any disk call. It "
            + "must recover and leave no temporary copy of its data.",
        Traits = FaultTraits.OnlyByName | FaultTraits.Restarts | FaultTraits.Sporadic
            | (PowerLoss ? FaultTraits.NeedsVolumes : FaultTraits.None),
        Proof = new("U-85"),
    };

    /// <summary>
    /// The statement to crash at, in the syntax of <see cref="PointTable.Find"/>; null for any disk call.
    /// </summary>
    public string? At { get; init; }

    /// <summary>The statement at which the node is killed once more while it starts again.</summary>
    public string? Then { get; init; }

    /// <summary>How often the statement is executed before the kill.</summary>
    public int Skip
    {
        get;
        init => field = value is >= 0 and < PointProtocol.MaxHit
            ? value
            : throw new PlanException($"skip must be from 0 to {PointProtocol.MaxHit - 1}.");
    }

    /// <summary>Whether the node also loses what it had not synced.</summary>
    public bool PowerLoss { get; init; }

    /// <summary>
    /// Whether the crash point is armed before the cluster first starts. Targets must then be node ids.
    /// </summary>
    public bool FirstStart { get; init; }

    public override Obstacle? ObstacleOn(MachineAbilities machine) =>
        PowerLoss ? new PowerLoss().ObstacleOn(machine) : null;

    public override ImmutableArray<Witness> Witnesses() => [Witness.Of(WitnessMoment.Healed, Observe)];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(
        this with { Targets = [chance.AnyNode()], Skip = chance.Random.Next(PointProtocol.MaxHit) },
        chance.Seconds(1, 3),
        RestartTime);

    /// <summary>Returns a statement that this fault names and the build lacks; null if there is none.</summary>
    internal string? FindMissing(PointTable table) =>
        new[] { At, Then }.FirstOrDefault(name => name is not null && table.Find(name).IsEmpty);

    internal override async Task BeforeFirstStartAsync(ICluster cluster, CancellationToken cancellationToken)
    {
        foreach (var node in cluster.Nodes.Where(node => FirstStart && Targets.Contains(node.Id)))
            await ArmAsync(node.Points!, cancellationToken);
    }

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var points = scene.Node(node).Points!;
        if (FindMissing(points.Table) is { } lost)
            scene.Keeper.NothingToTamper(scene.Node(node), Name, $"this build has no statement {lost}");
        if (!FirstStart)
            await ArmAsync(points, cancellationToken);
        return null;
    }

    protected override async Task<string?> RepairAsync(
        FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var points = scene.Node(node).Points!;
        ulong? first = null;
        await Repeat.UntilAsync(IsOverAsync, PollInterval, FiringTimeout, scene.Time, cancellationToken);
        if (IsPending())
            await points.DisarmKillAsync(cancellationToken);
        return await base.RepairAsync(scene, node, cancellationToken);

        bool IsPending() => points.Kill is { Fired: null, At.IsEmpty: false };

        async Task<bool> IsOverAsync(CancellationToken stop)
        {
            if (!IsPending() || scene.Keeper.IsLost(scene.Node(node)))
                return true;
            var applied = (await scene.Control.FindPositionAsync(scene.Node(node), AskTimeout, stop))?.Applied;
            first ??= applied;
            return applied >= first + FiringEntries;
        }
    }

    private Task ArmAsync(NodePoints points, CancellationToken cancellationToken) => points.RequestAsync(
        new PointKill(At is null ? points.Table.DiskCalls : points.Table.Find(At), Skip + 1)
        {
            Then = Then is null ? [] : points.Table.Find(Then),
            CutsPower = PowerLoss,
        },
        cancellationToken);

    private Observation Observe(FaultTrace trace) =>
        trace.Nodes.Select(node => node.Points?.Kill?.Fired).FirstOrDefault(point => point is not null) is { } fired
            ? Observation.Seen($"it killed itself at {fired.Site}")
            : Observation.Missing($"it did not reach {At ?? "a disk call"}");
}
