using Elastickv.Node.Consensus;

namespace Elastickv.Node.Defects.Decorators;

/// <summary>A forwarding <c>IConsensus</c> whose members defects override.</summary>
internal abstract class ConsensusDecorator(IConsensus group) : IConsensus
{
    public virtual GroupStatus Status => group.Status;

    public virtual bool HoldsLease => group.HoldsLease;

    public virtual Task<Applied> ProposeAsync(ReadOnlyMemory<byte> payload, ProposalKind kind, CancellationToken cancellationToken, ulong? leadTerm = null) =>
        group.ProposeAsync(payload, kind, cancellationToken, leadTerm);

    public virtual Task<ulong> ReadFenceAsync(CancellationToken cancellationToken) => group.ReadFenceAsync(cancellationToken);

    public virtual Task TransferLeadershipAsync(string? target, CancellationToken cancellationToken) =>
        group.TransferLeadershipAsync(target, cancellationToken);

    public virtual Task<ulong> ChangeMembershipAsync(MembershipChange change, CancellationToken cancellationToken) =>
        group.ChangeMembershipAsync(change, cancellationToken);
}
