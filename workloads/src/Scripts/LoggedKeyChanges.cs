using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Finds key changes in the Raft log of a running node.</summary>
internal sealed class LoggedKeyChanges(StepContext step, ScriptedNode node)
{
    /// <summary>Returns the index of the last one, or null if the log has gained none since the last step.</summary>
    public async Task<ulong?> FindNewAsync()
    {
        // The node runs, so its store's files come and go while the folder is listed.
        var last = await Repeat.TryAsync(
            stop => ((IReadableDisk)node.Node).ReadDiskAsync(FindLast, stop),
            error => error is IOException, 3, TimeSpan.Zero, TimeProvider.System, step.Stop);
        return last > FindLast(step.State.Images[step.Nodes.IndexOf(node)]) ? last : null;
    }

    private ulong FindLast(DiskImage image) => step.State.Audit
        .Add([image with { Files = image.Files.RemoveAll(file => Places.Of(file.Path) != Place.RaftLog) }])
        .Disk.FindLastKeyChange();
}
