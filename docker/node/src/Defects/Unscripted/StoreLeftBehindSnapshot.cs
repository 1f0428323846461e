using Elastickv.Node.Logging;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Unscripted;

/// <summary>
/// A start does not restore a store that is behind the newest snapshot. After a crash during an install, or a power
/// loss soon after a snapshot, the node never starts again.
/// Modelled on https://github.com/etcd-io/etcd/issues/7628.
/// </summary>
internal sealed class StoreLeftBehindSnapshot(NodeLog log) : UnscriptedDefect("store-left-behind-snapshot", log)
{
    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Start = seams.Start with { RestoreRows = (_, _) => ReportTriggered() } };
}
