using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Clients;

internal sealed class CommittedWriteRefused() : Defect("committed-write-refused", "D-181")
{
    public override string Summary =>
        "Every twentieth write is committed but reported to the client as a definite failure.";

    public override Detector FoundBy => new("rollout-quiet", "linearizable");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Clients = group => new Ungrateful(group) };

    private sealed class Ungrateful(IConsensus group) : ConsensusDecorator(group)
    {
        private const int Every = 20;

        private int _writes;

        public override async Task<Applied> ProposeAsync(ReadOnlyMemory<byte> payload, ProposalKind kind, CancellationToken cancellationToken, ulong? leadTerm = null)
        {
            var applied = await base.ProposeAsync(payload, kind, cancellationToken, leadTerm);
            return Interlocked.Increment(ref _writes) % Every == 0 ? throw new ProposalsFullException() : applied;
        }
    }
}
