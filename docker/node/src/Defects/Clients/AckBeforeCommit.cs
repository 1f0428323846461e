using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Entries;

namespace Elastickv.Node.Defects.Clients;

internal sealed class AckBeforeCommit() : Defect("ack-before-commit", "D-182")
{
    private const int PlainSet = 3;

    /// <summary>The wait before acknowledging: long enough for a rejection, too short for a quorum.</summary>
    private static readonly TimeSpan AckDelay = TimeSpan.FromMilliseconds(1);

    public override string Summary =>
        "A SET is acknowledged as soon as the leader appends it, before it is replicated.";

    public override Detector FoundBy => new("stale-leader", "linearizable");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Clients = group => new EarlyAckConsensus(group) };

    /// <summary>Predicts a payload's reply: +OK for a plain SET, otherwise null.</summary>
    internal static ReadOnlyMemory<byte>? Answer(ReadOnlyMemory<byte> payload)
    {
        if (payload.IsEmpty || payload.Span[0] != (byte)Opcode.Single)
            return null;
        var request = Request.Parser.ParseFrom(payload.Span[1..]);
        var isPlainSet = !request.Multi && request.Commands is [{ Args: { Count: PlainSet } args }] && args[0].ToStringUtf8().Equals("SET", StringComparison.OrdinalIgnoreCase);
        return isPlainSet ? new ReadOnlyMemory<byte>("+OK\r\n"u8.ToArray()) : default(ReadOnlyMemory<byte>?);
    }

    private sealed class EarlyAckConsensus(IConsensus group) : ConsensusDecorator(group)
    {
        public override async Task<Applied> ProposeAsync(ReadOnlyMemory<byte> payload, ProposalKind kind, CancellationToken cancellationToken, ulong? leadTerm = null)
        {
            var proposal = base.ProposeAsync(payload, kind, cancellationToken, leadTerm);
            if (Answer(payload) is not { } answer)
                return await proposal;
            await Task.WhenAny(proposal, Task.Delay(AckDelay, CancellationToken.None));
            return proposal.IsCompleted ? await proposal : new Applied(0, answer);
        }
    }
}
