using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>Puts on record what a fault saw and a checker must know.</summary>
public interface IFaultEvidence
{
    /// <summary>An admin call was made that had to be refused.</summary>
    /// <param name="node">Who was asked.</param>
    /// <param name="call">What was asked, and what is wrong with it.</param>
    /// <param name="refusal">Its answer; null if it accepted.</param>
    void Forbidden(INode node, string call, GrpcException? refusal);

    /// <summary>A node was brought forward by another's snapshot, not by entries.</summary>
    /// <param name="node">Who.</param>
    /// <param name="logged">The last entry of its log before.</param>
    /// <param name="snapshot">The last entry that its snapshot covers now.</param>
    void SnapshotInstalled(INode node, ulong logged, ulong snapshot);

    /// <summary>Hands a capture that a fault took to the checkers.</summary>
    void Captured(DiskImage image)
    {
    }

    /// <summary>Records a measurement for a witness. The default records nothing, so the fault does not count.</summary>
    /// <param name="fault">The name of the fault.</param>
    /// <param name="node">The node that was measured.</param>
    /// <param name="measurement">What was measured.</param>
    void Observed(string fault, INode node, EventData measurement)
    {
    }
}
