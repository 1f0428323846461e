using Elastickv.Node.Raft;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Consensus;

internal sealed class OlderTermCounted() : Defect("older-term-counted", "D-182")
{
    public override string Summary =>
        "The leader replicates one entry at a time and commits entries from earlier terms by counting replicas.";

    public override Detector FoundBy => new("leader-left-alone", "replicas");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        // One entry per message: batched with an entry of the leader's term, old ones would commit safely.
        Core = (config, initial, random) => new Counting(config with { MaxBytesPerMessage = 1, MaxInflightMessages = 1 }, initial, random),
    };

    private sealed class Counting(RaftConfig config, InitialState initial, Random random) : RaftCore(config, initial, random)
    {
        protected override bool MayCommitByCounting(ulong index) => true;
    }
}
