using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Upstream.Leaders;

/// <summary>
/// Defect: winning an election does not trigger writer registration, so the leader rejects writes until its next
/// attempt.
/// </summary>
internal sealed class UnregisteredLeader() : Plantable("U-52")
{
    private const string CeilingExhausted =
        "redis txn commit: allocate commitTS: allocate sharded timestamp after observed ts: on-demand HLC lease "
        + "renewal failed: hlc: physical/logical ceiling exhausted; refusing to issue persistence timestamp";

    /// <summary>By how much upstream's clock lease of 10 s outlasts this node's.</summary>
    private static readonly TimeSpan LongerLease = TimeSpan.FromSeconds(10) - HybridLogicalClock.Lease;

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Registrations), nameof(NodeSeams.RegistersAtOnce)];

    public override NodeSeams Plant(NodeSeams seams)
    {
        NodeCipher? keys = null;
        return seams with
        {
            RegistersAtOnce = false,
            Registrations = (cipher, status, now) => seams.Registrations(keys = cipher, status, now),
            Clients = group => new Refusing(group, () => keys),
        };
    }

    private sealed class Refusing(IConsensus group, Func<NodeCipher?> keys) : ConsensusDecorator(group)
    {
        /// <summary>The raft key under which this process was last seen to be registered.</summary>
        private uint _registered;

        public override Task<Applied> ProposeAsync(
            ReadOnlyMemory<byte> payload, ProposalKind kind, CancellationToken cancellationToken,
            ulong? leadTerm = null)
        {
            if (keys() is { IsActive: true, Sidecar.ActiveRaft: var key } cipher && key != _registered
                && Status.IsLeader)
            {
                var expiry = DateTimeOffset.FromUnixTimeMilliseconds(Status.CeilingMs) + LongerLease;
                if (UnregisteredWriter.FindError(cipher) is { } error)
                    throw new ProposalsFullException(DateTimeOffset.UtcNow > expiry ? CeilingExhausted : error);
                _registered = key;
            }

            return base.ProposeAsync(payload, kind, cancellationToken, leadTerm);
        }
    }
}
