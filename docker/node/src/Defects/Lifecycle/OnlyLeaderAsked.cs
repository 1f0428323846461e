using Elastickv.Node.Defects.Operators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Lifecycle;

internal sealed class OnlyLeaderAsked() : Defect("only-leader-asked", "D-166")
{
    public override string Summary => "A key is retired once the leader no longer needs it.";

    public override Detector FoundBy => new("rewrite-and-retire", "admin");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Admin = seams.Admin with
        {
            AskMember = (_, member, _) => Task.FromResult(AbsentMemberSkipped.AssumeUnused(member)),
        },
    };
}
