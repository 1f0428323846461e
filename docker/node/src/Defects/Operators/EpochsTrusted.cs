using Elastickv.Node.Admin;
using Elastickv.Node.Admin.Services;
using Elastickv.Node.Consensus;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Writers;

namespace Elastickv.Node.Defects.Operators;

internal sealed class EpochsTrusted() : Defect("epochs-trusted", "H-04")
{
    public override string Summary => "The leader proposes the epoch given in an admin call without validating it.";

    public override Detector FoundBy => new("admin-abuse", "admin");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Admin = seams.Admin with { Writers = (group, state) => new Trusting(group, state) } };

    private sealed class Trusting(IConsensus consensus, IEncryptionState state) : WriterChecks(consensus, state)
    {
        public override void RequireProposer(Registration proposer, Sidecar sidecar, uint active)
        {
        }

        public override void RequireEpoch(Registration writer, int realEpoch)
        {
        }
    }
}
