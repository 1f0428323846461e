using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>
/// Classifies disk images by when they were captured. Only the last capture shows a cluster at rest; earlier images may
/// lag, or have torn writes, temporary files, or a stale or deliberately altered sidecar.
/// </summary>
internal sealed class CaptureMoments
{
    private readonly string _last;
    private readonly HashSet<string> _duringTheRun;

    public CaptureMoments(RunRecord run)
    {
        _last = run.Disks.IsEmpty ? "" : run.Disks[^1].Label;
        var healed = run.Timeline.FirstOrDefault(happened => happened.Kind == RunEventKind.Healed)?.Time ?? long.MaxValue;
        _duringTheRun = [.. run.Timeline.Where(happened => happened.Kind == RunEventKind.Capture && happened.Time < healed).Select(happened => happened.Name)];
    }

    public bool IsLast(DiskImage image) => IsLast(image.Label);

    public bool IsLast(string label) => string.Equals(label, _last, StringComparison.Ordinal);

    /// <summary>Checks whether an image was captured before the faults were healed.</summary>
    public bool IsDuringTheRun(DiskImage image) => _duringTheRun.Contains(image.Label);
}
