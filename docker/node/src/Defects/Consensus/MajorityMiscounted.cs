using Elastickv.Node.Raft;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Consensus;

internal sealed class MajorityMiscounted() : Defect("majority-miscounted", "D-182")
{
    public override string Summary =>
        "The leader commits an entry as soon as it has stored it locally, without a quorum.";

    public override Detector FoundBy => new("stale-leader", "linearizable");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Core = (config, initial, random) => new Alone(config, initial, random) };

    private sealed class Alone(RaftConfig config, InitialState initial, Random random) : RaftCore(config, initial, random)
    {
        protected override ulong ReachedByMajority() => Stored;
    }
}
