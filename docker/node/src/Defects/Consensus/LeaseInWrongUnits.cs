using Elastickv.Node.Raft;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Consensus;

internal sealed class LeaseInWrongUnits() : Defect("lease-in-wrong-units", "D-184")
{
    public override string Summary =>
        "The leader treats its lease's milliseconds as seconds, so it serves reads long after a new leader is elected.";

    public override Detector FoundBy => new("lease-outslept", "linearizable");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Lease = length => new Overlong(length) };

    private sealed class Overlong(long length) : LeaderLease(length)
    {
        protected override long EndOf(long askedAt, long lasting) => base.EndOf(askedAt, lasting * TimeSpan.MillisecondsPerSecond);
    }
}
