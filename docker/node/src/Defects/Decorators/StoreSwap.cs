using Elastickv.Node.Snapshots;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Defects.Decorators;

/// <summary>The two renames with which elastickv swaps in a restored store, for defects of their recovery.</summary>
internal static class StoreSwap
{
    private const string Temporary = "-pebble-native-", Backup = "-restore-backup-";

    /// <summary>The old store is moved back, since open SQLite connections cannot follow a swap.</summary>
    public static void Run(FsmSnapshot snapshot, string store)
    {
        var temporary = $"{store}{Temporary}{Random.Shared.Next()}";
        var backup = $"{store}{Backup}{Random.Shared.Next()}";
        using (var rows = RowStore.Open(temporary))
            FsmSnapshotReader.Restore(snapshot, rows);
        Directory.Move(store, backup);
        Directory.Move(backup, store);
        Directory.Delete(temporary, recursive: true);
    }

    public static void RestoreBackup(string store)
    {
        if (Find(store, Backup) is [var backup] && !Directory.Exists(store))
            Directory.Move(backup, store);
    }

    public static void Recover(string store)
    {
        RestoreBackup(store);
        foreach (var temporary in Find(store, Temporary))
            Directory.Delete(temporary, recursive: true);
    }

    private static string[] Find(string store, string infix) =>
        Directory.GetDirectories(Path.GetDirectoryName(store)!, $"*{infix}*");
}
