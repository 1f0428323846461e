namespace Elastickv.Jepsen.Workloads.Reproductions.Shell;

/// <summary>The cluster that a <see cref="ShellScript"/> starts.</summary>
/// <param name="IsEncrypted">Whether the nodes get the encryption flags.</param>
/// <param name="SnapshotCount">The log entries between snapshots; null for the node's default.</param>
/// <param name="Arguments">Further flags of every node.</param>
internal sealed record ClusterShape(
    int Nodes, int Groups, bool IsEncrypted, bool ServesAws, int? SnapshotCount, List<string> Arguments);
