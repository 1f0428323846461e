using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Records.Store;

/// <summary>
/// Loads a run's disk images: mid-run captures in order, then the final ones. Uses the node folders if the run ended
/// without final captures.
/// </summary>
internal static class StoredDisks
{
    public static ImmutableArray<DiskImage> Of(RunFolder folder, Plan plan, ImmutableArray<RunEvent> timeline)
    {
        var nodes = NodeIds.All(plan.Settings.Nodes);
        var last = nodes.Where(id => Directory.Exists(folder.Capture(CaptureLabel.Final, id))).Select(id => FolderImage.Read(id, CaptureLabel.Final, folder.Capture(CaptureLabel.Final, id))).ToList();
        if (last.Count == 0)
            last = [.. nodes.Where(id => Directory.Exists(folder.Node(id))).Select(id => FolderImage.Read(id, CaptureLabel.LeftBehind, folder.Node(id)))];
        var earlier = DuringTheRun(folder, nodes, timeline).ToList();
        return
        [
            .. earlier.Select((image, at) =>
                image with { Cluster = earlier.Skip(at).FirstOrDefault(IsSource)?.Label }),
            .. last,
        ];

        static bool IsSource(DiskImage image) => image.Label.StartsWith(CaptureLabel.Source, StringComparison.Ordinal);
    }

    /// <summary>Returns the mid-run captures recorded in the timeline. Unrecorded ones may be incomplete.</summary>
    private static IEnumerable<DiskImage> DuringTheRun(RunFolder folder, ImmutableArray<string> nodes, ImmutableArray<RunEvent> timeline) =>
        from capture in timeline
        where capture.Kind == RunEventKind.Capture && capture.Name != CaptureLabel.Final
        from id in capture.Nodes
        where nodes.Contains(id) && Directory.Exists(folder.Capture(capture.Name, id))
        select FolderImage.Read(id, capture.Name, folder.Capture(capture.Name, id));

    /// <summary>
    /// Returns the output folders of the program steps that started. A missing folder is flagged instead of treated as
    /// empty.
    /// </summary>
    public static ImmutableArray<DiskImage> ListExports(StoredRun run) =>
    [
        .. from step in run.Plan.Steps.OfType<ProgramStep>()
           where run.Timeline.Any(entry => entry.Data is ActionBegan && entry.Name == step.Id)
           let path = run.Folder.Capture(CaptureLabel.Exports, step.Id)
           select Directory.Exists(path)
               ? FolderImage.Read(step.Id, CaptureLabel.Exports, path)
               : new DiskImage(step.Id, CaptureLabel.Exports, []) { Unseen = ["its folder is missing"] },
    ];

    /// <summary>
    /// Returns the output of node starts and steps, plus the timeline, which quotes admin and tool errors.
    /// </summary>
    public static ImmutableArray<DiskImage> ListOutputs(StoredRun run) =>
    [
        .. from id in NodeIds.All(run.Plan.Settings.Nodes)
           let path = run.Folder.Capture(CaptureLabel.Starts, id)
           where Directory.Exists(path)
           select FolderImage.Read(id, CaptureLabel.Starts, path),
        .. from step in run.Plan.Steps.OfType<ActionStep>()
           let label = step is ProgramStep ? CaptureLabel.Printed : CaptureLabel.Replies
           select ReadFile(run.Folder, step.Id, label, run.Folder.StepFile(step.Id, "log")),
        ReadFile(run.Folder, "the run", CaptureLabel.Replies, run.Folder.Timeline),
    ];

    private static DiskImage ReadFile(RunFolder folder, string owner, string label, string path) =>
        new(owner, label, File.Exists(path) ? [FolderImage.File(Path.GetRelativePath(folder.Root, path), path)] : []);
}
