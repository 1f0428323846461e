using Elastickv.Node.Snapshots;
using Elastickv.Node.Storage.Rows;
using Elastickv.Node.Wal;

namespace Elastickv.Node.Hosting.Startup;

/// <summary>A Raft group's open files and replayed WAL contents.</summary>
internal sealed record EngineFiles(
    SnapshotDirectory Snapshots, RowStore Rows, WriteAheadLog Wal, WalReplay Replay, bool HadLog);
