using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Operators;

internal sealed class AbsentLearnerSkipped() : Defect("absent-learner-skipped", "D-166")
{
    public override string Summary => "A key is retired although a learner could not be asked whether it needs it.";

    public override Detector FoundBy => new("rewrite-and-retire", "admin");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Admin = seams.Admin with
        {
            AskMember = (probe, member, stop) => member.IsLearner
                ? AbsentMemberSkipped.AskAsync(probe, member, stop)
                : probe.VerifyAsync(member.Address, stop),
        },
    };
}
