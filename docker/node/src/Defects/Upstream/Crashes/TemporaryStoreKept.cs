using Elastickv.Node.Seams;
using Elastickv.Node.Snapshots;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Defects.Upstream.Crashes;

/// <summary>
/// Defect: a crash during a snapshot install leaves a temporary store on disk. Upstream swaps it in with two renames;
/// after an interrupted swap, startup restores the old store but never deletes the temporary one.
/// </summary>
internal sealed class TemporaryStoreKept() : Defect("U-87", "U-87")
{
    private const string Backup = "-restore-backup-";

    public override string Summary => "A crash while a snapshot is installed leaves a copy of the store for good.";

    public override Detector FoundBy => new("crash-sweep", "leftovers");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Snapshots = seams.Snapshots with { PrepareStore = SwapInTemporaryStore },
        Start = seams.Start with { RecoverStore = RecoverBackup },
    };

    /// <summary>
    /// Imitates the two renames with which elastickv swaps in a restored store. The old store is moved back, since open
    /// SQLite connections cannot follow a swap.
    /// </summary>
    private static void SwapInTemporaryStore(FsmSnapshot snapshot, string store)
    {
        var temporary = $"{store}-pebble-native-{Random.Shared.Next()}";
        var backup = $"{store}{Backup}{Random.Shared.Next()}";
        using (var rows = RowStore.Open(temporary))
            FsmSnapshotReader.Restore(snapshot, rows);
        Directory.Move(store, backup);
        Directory.Move(backup, store);
        Directory.Delete(temporary, recursive: true);
    }

    private static void RecoverBackup(string store)
    {
        if (Directory.GetDirectories(Path.GetDirectoryName(store)!, $"*{Backup}*") is [var backup]
            && !Directory.Exists(store))
            Directory.Move(backup, store);
    }
}
