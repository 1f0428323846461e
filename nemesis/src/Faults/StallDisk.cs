using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Blocks a node's disk writes until healed. Unlike a paused node, it still accepts requests, and its internal
/// deadlines expire.
/// </summary>
internal sealed record StallDisk : StallFault
{
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private CancellationTokenSource? _thaw;
    private Task[] _stalls = [];

    internal override FaultDescription Description => new()
    {
        Name = "stall-disk",
        Group = FaultGroup.Disk,
        Summary = "Stalls a leader's disk writes until it is healed, while half of the clients wait at least 45 s for "
            + "answers. A write that it refuses for certain must not take effect later.",
        Traits = FaultTraits.OnlyByName | FaultTraits.RunsAlone | FaultTraits.Disables | FaultTraits.StallsDisks
            | FaultTraits.NeedsVolumes,
        Proof = FaultProof.None,
    };

    public override Obstacle? ObstacleOn(MachineAbilities machine) => new SlowDisk().ObstacleOn(machine);

    public override ImmutableArray<Witness> Witnesses() =>
    [
        EffectWitness.Of(Effect.DiskStalled, "the disk did not stay stalled", WitnessMoment.Healed),
        new(WitnessMoment.Healed, (trace, stop) => ObserveLateAnswersAsync(trace.Scene, stop)),
    ];

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [FaultTarget.Leader] }, TimeSpan.FromSeconds(UsualSeconds));

    protected override Task StallAsync(FaultScene scene, CancellationToken stop)
    {
        var thaw = _thaw = CancellationTokenSource.CreateLinkedTokenSource(stop);
        _stalls = [.. Nodes.Select(node => scene.Node(node).StallDiskAsync(Longest, thaw.Token))];
        return Task.CompletedTask;
    }

    protected override async Task ReleaseAsync(FaultScene scene, CancellationToken stop)
    {
        using var thaw = Interlocked.Exchange(ref _thaw, value: null);
        if (thaw is null)
            return;
        if (!Array.Exists(_stalls, stall => stall.IsCompleted))
            EffectWitness.Record(scene, this, Nodes[0], Effect.DiskStalled, _stalls.Length);
        await thaw.CancelAsync();
        try
        {
            await Task.WhenAll(_stalls);
        }
        catch (OperationCanceledException)
        {
            // That is how a stall ends before its time.
        }
    }

    /// <summary>Waits for a client to receive a late response, which may come only after the disk resumes.</summary>
    private static async Task<Observation> ObserveLateAnswersAsync(FaultScene scene, CancellationToken stop) =>
        await Repeat.UntilAsync(
            _ => Task.FromResult(scene.LongWaits.LateAnswers > 0), PollInterval, AnswerTimeout, scene.Time, stop)
            ? Observation.Seen($"late answers that clients waited for: {scene.LongWaits.LateAnswers}")
            : Observation.Missing("no waiting client got a late answer");
}
