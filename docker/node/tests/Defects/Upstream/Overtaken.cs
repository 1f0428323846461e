using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.StateMachine.Entries;

namespace Elastickv.Node.Tests.Defects.Upstream;

/// <summary>Runs a write between a request's snapshot and its entry.</summary>
internal sealed class Overtaken(IConsensus group, Func<Task> write) : ConsensusDecorator(group)
{
    public override async Task<Applied> ProposeAsync(
        ReadOnlyMemory<byte> payload, ProposalKind kind, CancellationToken cancellationToken, ulong? leadTerm = null)
    {
        if (payload.Span[0] == (byte)Opcode.Batch)
            await write();
        return await base.ProposeAsync(payload, kind, cancellationToken, leadTerm);
    }
}
