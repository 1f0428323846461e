using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Upstream.Fixed;

/// <summary>Defect: during the startup rotation of a new leader, clients' writes get the wrong answer.</summary>
internal sealed class StartupRotationFails() : Plantable("startup-rotation-fails-writes")
{
    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Kek), nameof(NodeSeams.Cipher)];

    public override NodeSeams Plant(NodeSeams seams)
    {
        var (rotates, keys) = (false, default(NodeCipher));
        return seams with
        {
            Kek = (load, options) =>
            {
                rotates = options.RotatesOnStartup;
                return seams.Kek(load, options);
            },
            Cipher = parts => keys = seams.Cipher(parts),
            Clients = group => new Failing(
                group,
                () => rotates && keys is { AtStart.ActiveRaft: not 0 and var id } && keys.Sidecar.ActiveRaft == id),
        };
    }

    private sealed class Failing(IConsensus group, Func<bool> isRotating) : ConsensusDecorator(group)
    {
        public override Task<Applied> ProposeAsync(
            ReadOnlyMemory<byte> payload, ProposalKind kind, CancellationToken cancellationToken,
            ulong? leadTerm = null) => Status.IsLeader && isRotating()
                ? throw new ProposalsFullException("startup rotation has not completed")
                : base.ProposeAsync(payload, kind, cancellationToken, leadTerm);
    }
}
