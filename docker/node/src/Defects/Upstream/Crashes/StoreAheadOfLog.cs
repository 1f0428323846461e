using Elastickv.Node.Logging;
using Elastickv.Node.Seams;
using Elastickv.Node.Snapshots;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Defects.Upstream.Crashes;

/// <summary>
/// Defect: a snapshot is restored into the store before the WAL records it. After a crash in between, the startup check
/// reads up to the store's applied index, past the end of the log.
/// </summary>
internal sealed class StoreAheadOfLog() : Defect("U-86", "U-86")
{
    private const string Engine = "github.com/bootjp/elastickv/internal/raftengine/etcd";

    /// <summary>The default group's store; null if the startup guard has not run.</summary>
    private RowStore? _guarded;

    public override string Summary =>
        "A node that crashes after it has restored a snapshot, before its log has it, panics at every start.";

    public override Detector FoundBy => new("crash-sweep", "refusals");

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Start.CheckGap)];

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Snapshots = seams.Snapshots with { BeforeRecord = RestoreEarly },
        Start = seams.Start with { CheckGap = seams.Start.CheckGap + Check },
    };

    private void RestoreEarly(FsmSnapshot snapshot, RowStore rows)
    {
        if (rows == _guarded)
            FsmSnapshotReader.Restore(snapshot, rows);
    }

    private void Check(StartState start)
    {
        _guarded = start.Rows;
        var last = Math.Max(start.SnapshotIndex, start.Log.Entries.Count == 0 ? 0 : start.Log.Entries[^1].Index);
        var applied = start.Rows.AppliedIndex;

        // A store beside an empty log is a newcomer's seed.
        if (applied <= last || last == 0)
            return;
        if (start.Sidecar.RaftAppliedIndex is > 0 and var known && known < applied)
            Panic(applied + 1, last);

        // Upstream goes on with such a store. This node's Raft core cannot, so it returns to its own snapshot.
        var snapshots = new SnapshotDirectory(Path.GetDirectoryName(start.Rows.Folder)!);
        if (start.SnapshotIndex > 0)
        {
            FsmSnapshotReader.Restore(FsmSnapshotReader.Open(snapshots.PathOf(start.SnapshotIndex)), start.Rows);
            return;
        }

        using var batch = start.Rows.BeginBatch();
        batch.Clear();
        batch.Commit();
    }

    private static void Panic(ulong high, ulong last) => GoPanic.Crash(GoPanic.Format(
        $"entries' hi({high}) is out of bound lastindex({last})",
        ("log.(*Logger).Panicf(...)", "log/log.go:319 +0x89"),
        ("go.etcd.io/raft/v3.(*DefaultLogger).Panicf(...)", "go.etcd.io/raft/v3@v3.7.0/logger.go:137 +0x25"),
        ("go.etcd.io/raft/v3.(*MemoryStorage).Entries(...)", "go.etcd.io/raft/v3@v3.7.0/storage.go:154 +0x23e"),
        ($"{Engine}.(*encryptionScanner).HasEncryptionRelevantEntryInRange(...)",
            "internal/raftengine/etcd/encryption_scanner.go:85 +0x332"),
        ("main.runSidecarBehindRaftLogGuard(...)", "main_encryption_startup_guard.go:187 +0x445")));
}
