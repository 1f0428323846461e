using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Disks.States;

/// <summary>
/// Recognizes the store that the suite gave a joining node. It comes from another cluster, so neither its index nor
/// its writer registry says anything about this one.
/// </summary>
internal static class SeedStores
{
    private const string Workaround = "seed-store";

    /// <summary>
    /// Whether no snapshot had replaced the seed on this disk yet. By the end of a run, one must have.
    /// </summary>
    public static bool IsOn(DiskImage image, RunRecord run) =>
        image.Label != CaptureLabel.Final
        && run.Timeline.Any(recorded =>
            recorded.Data is WorkaroundUsed { Workaround: Workaround } && recorded.Nodes.Contains(image.Node))
        && !ReplicaStates.Of(image, new AuditNotes()).Where(state => !state.IsSnapshot)
            .SelectMany(store => store.Read())
            .Any(row => row is { Kind: RowKind.Version, IsRouteCatalog: false });
}
