using Elastickv.Node.Configuration;
using Elastickv.Node.Consensus;
using Elastickv.Node.Raft;
using Elastickv.Node.Snapshots;
using Elastickv.Node.StateMachine.Upstream;
using Elastickv.Node.Storage.Mvcc;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Hosting.Startup;

/// <summary>
/// Restores the store from the newest snapshot if it lags, as after a power loss or a crash during an install.
/// </summary>
internal static class RowRecovery
{
    /// <summary>
    /// Refuses to start if both the store and the newest snapshot's file are missing. Call before creating a new store.
    /// </summary>
    public static void RequireSource(string rowDirectory, SnapshotDirectory directory, SnapshotMetadata newest)
    {
        if (newest.Index != 0 && !File.Exists(Path.Combine(rowDirectory, RowStore.FileName)) && !File.Exists(directory.PathOf(newest.Index)))
            throw new RefusalException($"snapshot {newest.Index} is missing, the store ends at 0");
    }

    /// <summary>Gives a new store the profile's format, and refuses a store of the other.</summary>
    public static void RequireFormat(string rowDirectory, NodeOptions options)
    {
        try
        {
            FormatMarker.Ensure(rowDirectory, options.KeyFormat);
        }
        catch (RowStoreException error) when (options.KeyFormat == KeyFormat.Upstream)
        {
            throw new RefusalException($"failed to open pebble fsm store for group {options.GroupId}: {error.Message}");
        }

        // Upstream locks this file while it opens or replaces the store.
        if (options.KeyFormat == KeyFormat.Upstream && !File.Exists(rowDirectory + ".restore.lock"))
            File.WriteAllBytes(rowDirectory + ".restore.lock", []);
    }

    /// <summary>Refuses, as upstream does, a store that knows a membership which the log does not have.</summary>
    public static void RequireWithinLog(MvccStore store, ulong lastIndex, NodeOptions options)
    {
        if (store.Rows.AppliedIndex > lastIndex && OwnRows.ReadConfigurationIndex(store) > lastIndex)
        {
            throw new RefusalException(
                $"failed to start raft group {options.GroupId}: verify recovered namespace configuration: FSM "
                + "configuration exceeds recovered applied index");
        }
    }

    /// <returns>The clock ceiling of the newest snapshot, 0 if there is none.</returns>
    /// <exception cref="RefusalException">The snapshot's file is missing though the log begins after it.</exception>
    public static long Recover(
        RowStore rows, SnapshotDirectory directory, SnapshotMetadata newest, RaftCounters counters,
        Action<FsmSnapshot, RowStore> restore)
    {
        if (newest.Index == 0)
            return 0;
        var path = directory.PathOf(newest.Index);
        if (rows.AppliedIndex >= newest.Index)
            return File.Exists(path) ? (long)FsmSnapshotReader.ReadHeader(path).HlcCeiling : 0;
        if (!File.Exists(path))
            throw new RefusalException($"snapshot {newest.Index} is missing, the store ends at {rows.AppliedIndex}");
        var file = FsmSnapshotReader.Open(path);
        restore(file, rows);
        counters.CountColdStartRestore();
        return (long)file.Header.HlcCeiling;
    }
}
