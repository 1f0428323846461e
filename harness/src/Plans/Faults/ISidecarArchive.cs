using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>The sidecars that each node had earlier, so that an older one can be put back.</summary>
internal interface ISidecarArchive
{
    /// <summary>
    /// Waits a few seconds at most until the node has durably applied the entry behind its newest sidecar. Returns at
    /// once if that is the node's first sidecar.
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
    /// Returns the newest archived sidecar that predates a change the node has applied, or null. The node must refuse
    /// to start with it.
    /// </summary>
    SidecarCopy? Older(string node);
}
