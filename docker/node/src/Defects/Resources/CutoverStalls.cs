using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Resources;

internal sealed class CutoverStalls() : Defect("cutover-stalls", "D-192")
{
    public override string Summary => "The Raft cutover holds back all writes for 3 seconds.";

    public override Detector FoundBy => new("leaks", "stalls");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Group = group => new Stalling(group) };

    private sealed class Stalling(IConsensus group) : ConsensusDecorator(group)
    {
        private volatile Task? _stall;

        public override async Task<Applied> ProposeAsync(
            ReadOnlyMemory<byte> payload, ProposalKind kind, CancellationToken cancellationToken,
            ulong? leadTerm = null)
        {
            if (kind == ProposalKind.Marker)
                _stall ??= Task.Delay(TimeSpan.FromSeconds(3), CancellationToken.None);
            if (_stall is { } stall)
                await stall.WaitAsync(cancellationToken);
            return await base.ProposeAsync(payload, kind, cancellationToken, leadTerm);
        }
    }
}
