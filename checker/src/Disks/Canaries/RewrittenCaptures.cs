using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// The set of captures taken after all old values were rewritten and compacted away. If the timeline does not show when
/// that phase was reached, only the last capture counts.
/// </summary>
internal sealed class RewrittenCaptures
{
    private readonly HashSet<string> _labels;

    public RewrittenCaptures(RunRecord run)
    {
        var captures = run.Timeline.Where(happened => happened.Kind == RunEventKind.Capture).ToList();
        var rewritten = run.Timeline.FirstOrDefault(happened => happened.Kind == RunEventKind.Phase && happened.Name == Phase.Rewritten);
        var last = run.Disks.IsEmpty ? [] : new[] { run.Disks[^1].Label };
        _labels = !run.PhasesReached.Contains(Phase.Rewritten) ? []
            : captures.Count == 0 || rewritten is null ? [.. last]
            : [.. captures.Where(capture => capture.Time >= rewritten.Time).Select(capture => capture.Name)];
    }

    public bool Contains(DiskImage image) => _labels.Contains(image.Label);
}
