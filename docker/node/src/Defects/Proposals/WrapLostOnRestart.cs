using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Proposals;

internal sealed class WrapLostOnRestart() : Defect("wrap-lost-on-restart", "D-55")
{
    public override string Summary => "A node restarted after the Raft cutover stops encrypting its proposals.";

    public override Detector FoundBy => new("restart-after-entry", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Append = (append, cipher) =>
            cipher is { AtStart.RaftEnvelopeCutoverIndex: not 0 }
                ? data => append(ProposedData.InClear(data, cipher))
                : append,
    };
}
