using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Leaders;

internal sealed class LeaseKeptInTransfer() : Defect("lease-kept-in-transfer", "U-45")
{
    public override string Summary =>
        "A leader that hands over and does not hear the result serves stale reads until its lease ends.";

    public override Detector FoundBy => new("raft-windows", "linearizable");

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Lease)];

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Lease = length =>
        {
            var lease = seams.Lease(length);
            lease.EndsAtTransfer = false;
            return lease;
        },
    };
}
