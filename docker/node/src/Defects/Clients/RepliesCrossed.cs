using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Clients;

internal sealed class RepliesCrossed() : Defect("replies-crossed", "D-182")
{
    public override string Summary => "A write occasionally gets the reply to the write before it.";

    public override Detector FoundBy => new("redis-structures", "replies");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Clients = group => new Crossing(group) };

    private sealed class Crossing(IConsensus group) : ConsensusDecorator(group)
    {
        private const int Every = 50;

        private object? _lastReply;
        private int _writes;

        public override async Task<Applied> ProposeAsync(
            ReadOnlyMemory<byte> payload,
            ProposalKind kind,
            CancellationToken cancellationToken,
            ulong? leadTerm = null)
        {
            Applied applied = await base.ProposeAsync(payload, kind, cancellationToken, leadTerm);
            if (applied.Reply is not ReadOnlyMemory<byte> { IsEmpty: false })
                return applied;
            object? other = Interlocked.Exchange(ref _lastReply, applied.Reply);
            return Interlocked.Increment(ref _writes) % Every == 0 ? applied with { Reply = other } : applied;
        }
    }
}
