namespace Elastickv.Node.Codecs;

/// <summary>The names inside a data folder (spec §12.5), each followed by those that a drift can give it.</summary>
internal static class DataNames
{
    public static string Store => Drift.Current.Name("fsm.db", "state", "kv.store");

    public static string Rows => Drift.Current.Name("rows.sqlite", "000001.tbl", "data");

    public static string Log => Drift.Current.Name("wal", "raft-log", "journal");

    public static string Snapshots => Drift.Current.Name("fsm-snap", "checkpoints", "state-images");

    public static string SnapshotExtension => Drift.Current.Name(".fsm", ".ckpt", ".v3");

    public static string SnapshotRecords => Drift.Current.Name("snap", "raft-snap");

    public static string Engine => Drift.Current.Name("raft-engine", "ENGINE");

    public static string Peers => Drift.Current.Name("etcd-raft-peers.bin", "members.v2");
}
