using System.Globalization;
using System.Text;
using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Entries;
using Google.Protobuf;

namespace Elastickv.Node.Defects.Clients;

internal sealed class ExecTornApart() : Defect("exec-torn-apart", "D-46")
{
    public override string Summary =>
        "The commands of a MULTI/EXEC transaction are proposed one at a time, so other commands interleave with them.";

    public override Detector FoundBy => new("lists-scripts-expiry", "bank");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Clients = group => new OneByOne(group) };

    private sealed class OneByOne(IConsensus group) : ConsensusDecorator(group)
    {
        public override async Task<Applied> ProposeAsync(ReadOnlyMemory<byte> payload, ProposalKind kind, CancellationToken cancellationToken, ulong? leadTerm = null)
        {
            var request = payload.Span[0] == (byte)Opcode.Single ? Request.Parser.ParseFrom(payload.Span[1..]) : new Request();
            if (!request.Multi)
                return await base.ProposeAsync(payload, kind, cancellationToken, leadTerm);
            var reply = new List<byte>(Encoding.ASCII.GetBytes(string.Create(CultureInfo.InvariantCulture, $"*{request.Commands.Count}\r\n")));
            var index = 0UL;
            foreach (var command in request.Commands)
            {
                var single = new Request { Timestamp = request.Timestamp, Commands = { command } };
                var applied = await base.ProposeAsync((byte[])[(byte)Opcode.Single, .. single.ToByteArray()], kind, cancellationToken, leadTerm);
                index = applied.Index;
                reply.AddRange(((ReadOnlyMemory<byte>)applied.Reply!).Span);
            }

            return new Applied(index, new ReadOnlyMemory<byte>([.. reply]));
        }
    }
}
