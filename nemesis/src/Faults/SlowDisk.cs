using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Disks;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Repeatedly stalls a node's disk writes and syncs. Replies may be late, but rejected writes must not appear later and
/// acknowledged ones must be durable (D-80, D-182).
/// </summary>
internal sealed record SlowDisk : DiskFault
{
    private const double MaxSeconds = 10;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);
    private Repetitions? _stalls;
    private int _stalled;

    internal override FaultDescription Description => new()
    {
        Name = "slow-disk",
        Group = FaultGroup.Disk,
        Summary = "Stalls a node's disk writes repeatedly, for up to a second at a time. It must not acknowledge a "
            + "write before it is durable.",
        Traits = FaultTraits.StallsDisks | FaultTraits.NeedsVolumes,
    };

    /// <summary>The length of each disk stall in seconds, at most 10.</summary>
    [JsonRequired]
    public double Seconds
    {
        get;
        init =>
            field = value is > 0 and <= MaxSeconds
                ? value
                : throw new PlanException($"seconds must be above 0 and at most {MaxSeconds}.");
    }

    public override ImmutableArray<Witness> Witnesses() =>
        [EffectWitness.Of(Effect.DiskStalled, "the disk never stalled", WitnessMoment.Healed)];

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.AnyNode()], Seconds = chance.Seconds(0.05, 1).TotalSeconds }, chance.Seconds(2, 5));

    protected override Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        (_stalls ??= new Repetitions()).Begin(node, _ => StallAsync(scene, node), Pause, scene.Time);
        return Task.FromResult<string?>(string.Create(CultureInfo.InvariantCulture, $"{Seconds:0.###} s per stall"));
    }

    protected override async Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        if (_stalls is not null)
            await _stalls.EndAsync(node);
        EffectWitness.Record(scene, this, node, Effect.DiskStalled, _stalled);
        return null;
    }

    /// <summary>Stalls the disk once, and counts the stall if it lasted over half the requested time.</summary>
    private async Task StallAsync(FaultScene scene, string node)
    {
        var (start, duration) = (scene.Time.GetTimestamp(), TimeSpan.FromSeconds(Seconds));
        await scene.Node(node).StallDiskAsync(duration, CancellationToken.None);
        if (scene.Time.GetElapsedTime(start) > duration / 2)
            Interlocked.Increment(ref _stalled);
    }
}
