using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>Records a fault's observations for the checkers.</summary>
internal interface IFaultEvidence
{
    /// <summary>Records the outcome of an admin call that the node should reject.</summary>
    /// <param name="call">The call, and why it is invalid.</param>
    /// <param name="refusal">The error; null if the node accepted the call.</param>
    void Forbidden(INode node, string call, GrpcException? refusal);

    /// <summary>Records that such a call was accepted, but did not have the effect that makes it unsafe.</summary>
    void Harmless(INode node, string call);

    /// <summary>Records that a node caught up by installing a snapshot.</summary>
    /// <param name="logged">The last entry of its log before.</param>
    /// <param name="snapshot">The last entry that its snapshot covers now.</param>
    void SnapshotInstalled(INode node, ulong logged, ulong snapshot);

    /// <summary>Hands a capture that a fault took to the checkers.</summary>
    void Captured(DiskImage image)
    {
    }

    /// <summary>
    /// Records a measurement of a fault's effect. The default does nothing, so the fault does not count as tested.
    /// </summary>
    void Observed(string fault, INode node, EventData measurement)
    {
    }
}
