using System.Globalization;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Clocks;

/// <summary>Base class for faults that change a node's clock offset every 50 ms until healed.</summary>
internal abstract record MovingClockFault : ClockFault
{
    private static readonly TimeSpan Period = TimeSpan.FromMilliseconds(50);
    private Repetitions? _moves;

    /// <summary>Returns the clock offset to apply at one update.</summary>
    /// <param name="step">How many times it was set before.</param>
    /// <param name="elapsed">Since the fault began.</param>
    protected abstract TimeSpan OffsetAt(int step, TimeSpan elapsed);

    protected sealed override Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var start = scene.Time.GetTimestamp();
        (_moves ??= new Repetitions()).Begin(
            node, step => scene.Node(node).SetClockAsync(OffsetAt(step, scene.Time.GetElapsedTime(start)), CancellationToken.None), Period, scene.Time);
        return Task.FromResult<string?>(string.Create(CultureInfo.InvariantCulture, $"by {Seconds:+0.###;-0.###} s"));
    }

    protected sealed override async Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        if (_moves is not null)
            await _moves.EndAsync(node);
        return await base.RepairAsync(scene, node, cancellationToken);
    }
}
