using Elastickv.Node.Raft;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Consensus;

internal sealed class LeaseInWrongUnits() : Defect("lease-in-wrong-units", "D-184")
{
    public override string Summary => "The milliseconds of a leader's lease are taken for seconds: it serves reads long after another was elected.";

    public override Detector FoundBy => new("lease-outslept", "linearizable");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Lease = length => new Overlong(length) };

    private sealed class Overlong(long length) : LeaderLease(length)
    {
        protected override long EndOf(long askedAt, long lasting) => base.EndOf(askedAt, lasting * TimeSpan.MillisecondsPerSecond);
    }
}
