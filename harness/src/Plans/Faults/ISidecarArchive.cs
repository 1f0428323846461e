using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>The sidecars that each node had earlier, so that an older one can be put back.</summary>
public interface ISidecarArchive
{
    /// <summary>
    /// Waits up to a few seconds until the node has durably applied the entry that produced its newest sidecar. Does
    /// not wait unless the node has had an earlier sidecar.
    /// </summary>
    Task SettleAsync(INode node, CancellationToken cancellationToken);

    /// <summary>
    /// Waits a few seconds at most until the node has durably applied the entry that produced its first sidecar, and
    /// returns whether it has. Until then it may legally start without one.
    /// </summary>
    Task<bool> SettleFirstAsync(INode node, CancellationToken cancellationToken);

    /// <summary>Discards a node's sidecar history after its disk is wiped.</summary>
    void Forget(INode node);

    /// <summary>
    /// Returns the newest archived sidecar that lacks an event which the node has applied, so that the node must refuse
    /// it. Null if there is none.
    /// </summary>
    SidecarCopy? Older(string node);
}
