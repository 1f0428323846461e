using Elastickv.Node.Admin.Client;
using Elastickv.Node.Configuration;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Transport.Rpc;
using Elastickv.Proto;

namespace Elastickv.Node.Defects.Operators;

internal sealed class AbsentMemberSkipped() : Defect("absent-member-skipped", "D-166")
{
    public override string Summary => "A key is retired although a voter could not be asked whether it needs it.";

    public override Detector FoundBy => new("rewrite-and-retire", "admin");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Admin = seams.Admin with
        {
            AskMember = (probe, member, stop) =>
                member.IsLearner ? probe.VerifyAsync(member.Address, stop) : AskAsync(probe, member, stop),
        },
    };

    internal static async Task<StoreReport> AskAsync(ICapabilityProbe probe, GroupMember member, CancellationToken stop)
    {
        try
        {
            return await probe.VerifyAsync(member.Address, stop);
        }
        catch (RpcException)
        {
            return AssumeUnused(member);
        }
    }

    internal static StoreReport AssumeUnused(GroupMember member) => new()
    {
        FullNodeId = NodeIdentity.Of(member.Id).FullId,
        ActiveStorageId = uint.MaxValue,
        ActiveRaftId = uint.MaxValue,
        RewriteFinished = true,
    };
}
