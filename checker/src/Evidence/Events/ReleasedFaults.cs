using Elastickv.Jepsen.Checker.Formats.DataFolders;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>
/// Supplies fault properties for old timelines that recorded only fault names. New faults need no entry.
/// </summary>
internal static class ReleasedFaults
{
    private const FaultActions Removes = FaultActions.Disconnects | FaultActions.SparesOthers;

    private static FaultActions ActionsOf(string name) => name switch
    {
        "pause" => Removes | FaultActions.Pauses,
        "partition-halves" or "partition-leader" => Removes | FaultActions.Partitions,
        "partition-one-way" or "partition-ring" => FaultActions.Disconnects | FaultActions.Partitions,
        "transfer-leader" or "transfer-back" or "make-leader" or "scatter-leaders" => FaultActions.TransfersLeadership,
        "interrupt-transfer" or "corrupt" or "disk-rollback" or "rotate-on-startup" =>
            FaultActions.Disconnects | FaultActions.TransfersLeadership,
        "admin-twice" or "admin-misdirected" or "admin-cut-short" or "admin-forged" or "admin-random" or "admin-early"
            or "slow-rewrite" => FaultActions.CallsAdmin,
        "incapable-member" or "incapable-newcomer" => FaultActions.Disconnects | FaultActions.CallsAdmin,
        "disk-full" or "write-error" => FaultActions.Disconnects | FaultActions.FailsWrites,
        "kill" or "restart" or "crash-loop" or "kill-all" or "upgrade" or "kill-at-step" or "upgrade-node"
            or "rollback-node" or "snapshot-lag" or "wipe-sidecar" or "rollback-sidecar" or "forged-sidecar"
            or "wrong-kek" or "dropped-flags" or "new-kek" or "power-loss" or "torn-write" => Removes,
        "cold-restore" or "snapshot-restore" or "kill-in-commit" or "kill-catching-up" or "overtake-snapshot"
            or "key-service-outage" or "replace-member" or "rename-member" or "learner" or "learner-alone" =>
            FaultActions.Disconnects,
        "idle" or "rogue-client" => FaultActions.SparesOthers,
        _ => FaultActions.None,
    };

    /// <summary>
    /// Returns a fault's recorded actions, or infers them from its name, and adds the disk stall flag that some
    /// timelines omit.
    /// </summary>
    public static FaultActions Complete(string name, FaultActions? recorded) => (recorded ?? ActionsOf(name))
        | (name is "stall-disk" or "slow-disk" ? FaultActions.StallsDisks : FaultActions.None);

    /// <summary>
    /// Returns the part of the disk that a <c>write-error</c> fault hit in an old timeline, from the note after it, or
    /// null.
    /// </summary>
    public static Place? FindFailingPlace(IEnumerable<RunEvent> timeline, RunEvent begin) => begin.Name != "write-error"
        ? null
        : timeline.FirstOrDefault(note => note.Kind == RunEventKind.Note && note.Name == begin.Name
            && note.Time >= begin.Time && note.Nodes.SequenceEqual(begin.Nodes))?.Detail switch
        {
            "writes to its log fail" => Place.RaftLog,
            "writes to its store fail" => Place.Store,
            "writes to its snapshots fail" => Place.Snapshots,
            "writes to its sidecar fail" => Place.Sidecar,
            _ => null,
        };
}
