using Elastickv.Node.Raft;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Consensus;

internal sealed class OlderTermCounted() : Defect("older-term-counted", "D-182")
{
    public override string Summary => "A leader sends its entries one by one, and commits those of older terms as soon as a majority holds them.";

    public override Detector FoundBy => new("leader-left-alone", "replicas");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        // In one message with them, the first entry of its own term would commit them rightly.
        Core = (config, initial, random) => new Counting(config with { MaxBytesPerMessage = 1, MaxInflightMessages = 1 }, initial, random),
    };

    private sealed class Counting(RaftConfig config, InitialState initial, Random random) : RaftCore(config, initial, random)
    {
        protected override bool MayCommitByCounting(ulong index) => true;
    }
}
