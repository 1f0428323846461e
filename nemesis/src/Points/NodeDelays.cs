using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Points;

/// <summary>Drives the delays of one node in the background, and records its sleeps in batches.</summary>
internal sealed class NodeDelays(FaultScene scene, string fault, INode node, ImmutableArray<Point> points)
{
    private static readonly TimeSpan RecordInterval = TimeSpan.FromSeconds(3);

    private readonly DelayRotation _rotation = new(node.Points!, points);
    private readonly Repetitions _steps = new();
    private readonly List<(Point Point, long Noticed)> _unrecorded = [];
    private long _lastStep = scene.Time.GetTimestamp();

    public void Begin() => _steps.Begin(node.Id, _ => StepAsync(), DelayRotation.Period, scene.Time);

    public async Task EndAsync()
    {
        await _steps.EndAsync(node.Id);
        Add(await _rotation.EndAsync(), TimeSpan.Zero);
    }

    private async Task StepAsync()
    {
        var elapsed = scene.Time.GetElapsedTime(_lastStep);
        _lastStep = scene.Time.GetTimestamp();
        Add(await _rotation.StepAsync(elapsed), RecordInterval);
    }

    private void Add(List<Point> slept, TimeSpan recordAfter)
    {
        _unrecorded.AddRange(slept.Select(point => (point, scene.Time.GetTimestamp())));
        if (_unrecorded is not [var oldest, ..] || scene.Time.GetElapsedTime(oldest.Noticed) < recordAfter)
            return;
        var sleeps = _unrecorded.Select(sleep =>
            new PointSleep(sleep.Point.Site, (int)scene.Time.GetElapsedTime(sleep.Noticed).TotalMilliseconds));
        scene.Evidence.Observed(fault, node, new SleptAtPoints([.. sleeps]));
        _unrecorded.Clear();
    }
}
