using Elastickv.Node.Consensus;
using Elastickv.Node.Consensus.Proposals;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Fixed;

/// <summary>
/// Defect: the leader's own registration, which its timer sends, passes the barrier of the raft cutover. It follows the
/// cutover in cleartext, and every node halts. Other key changes wait for the admin lock.
/// </summary>
internal sealed class RegistrationPassesBarrier() : Plantable("registration-passes-barrier")
{
    public override IEnumerable<string> Wraps => [nameof(NodeSeams.RegistersAtOnce)];

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { RegistersAtOnce = false, Barrier = () => new Leaky() };

    private sealed class Leaky : QuiescenceBarrier
    {
        public override bool Holds(ProposalKind kind) => kind != ProposalKind.Admin && base.Holds(kind);
    }
}
