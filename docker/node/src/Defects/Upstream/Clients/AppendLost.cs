using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Entries;
using Google.Protobuf;

namespace Elastickv.Node.Defects.Upstream.Clients;

/// <summary>
/// The real node applies commit timestamps out of order, so that a transaction can overwrite an append that it did not
/// see. Here the entry that appends also takes the item back: it is in the log and has a version on every replica, but
/// no other client reads it, and the next append takes its place.
/// </summary>
internal sealed class AppendLost() : Defect("append-lost", "U-08")
{
    public override string Summary =>
        "An RPUSH in a transaction is occasionally acknowledged but lost when another RPUSH commits concurrently.";

    public override Detector FoundBy => new("lists-scripts-expiry", "list-append");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Clients = group => new Racing(group) };

    private sealed class Racing(IConsensus group) : ConsensusDecorator(group)
    {
        /// <summary>The first race is lost, and then one in so many.</summary>
        private const int Every = 20;

        private int _appending;
        private int _races;

        public override async Task<Applied> ProposeAsync(
            ReadOnlyMemory<byte> payload,
            ProposalKind kind,
            CancellationToken cancellationToken,
            ulong? leadTerm = null)
        {
            Request request = payload.Span[0] == (byte)Opcode.Single
                ? Request.Parser.ParseFrom(payload.Span[1..])
                : new Request();
            if (request.Commands.LastOrDefault(IsAppend) is not { } append)
                return await base.ProposeAsync(payload, kind, cancellationToken, leadTerm);

            bool isRace = Interlocked.Increment(ref _appending) > 1 && request.Multi && IsUnobserved(append, request);
            try
            {
                if (!isRace || Interlocked.Increment(ref _races) % Every != 1)
                    return await base.ProposeAsync(payload, kind, cancellationToken, leadTerm);

                Applied both = await base.ProposeAsync(WithUndo(request, append), kind, cancellationToken, leadTerm);
                return both with { Reply = ((ReadOnlyMemory<byte>[])both.Reply!)[0] };
            }
            finally
            {
                Interlocked.Decrement(ref _appending);
            }
        }

        private static bool IsAppend(Command command) =>
            command.Args[0].ToStringUtf8().Equals("RPUSH", StringComparison.OrdinalIgnoreCase);

        /// <summary>Whether the transaction does not use the list again after the append.</summary>
        private static bool IsUnobserved(Command append, Request request) =>
            ReferenceEquals(request.Commands.Last(command => command.Args.Skip(1).Contains(append.Args[1])), append);

        private static byte[] WithUndo(Request request, Command append)
        {
            var pop = new Command { Args = { ByteString.CopyFromUtf8("RPOP"), append.Args[1] } };
            var batch =
                new Batch { Requests = { request, new Request { Timestamp = request.Timestamp, Commands = { pop } } } };
            return [(byte)Opcode.Batch, .. batch.ToByteArray()];
        }
    }
}
