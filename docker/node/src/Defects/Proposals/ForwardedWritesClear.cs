using System.Collections.Concurrent;
using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Entries;

namespace Elastickv.Node.Defects.Proposals;

internal sealed class ForwardedWritesClear() : Defect("forwarded-writes-clear", "D-49")
{
    private readonly ConcurrentDictionary<string, bool> _forwarded = new(StringComparer.Ordinal);

    public override string Summary => "Writes forwarded to the leader enter the Raft log unencrypted.";

    public override Detector FoundBy => new("forwarded-writes", "envelopes");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Forwarded = group => new Bypass(group, _forwarded),
        Append = (append, cipher) => cipher is null ? append : data => append(_forwarded.TryRemove(Text(ProposedData.Payload(data, cipher)), out _) ? ProposedData.InClear(data, cipher) : data),
    };

    private static string Text(ReadOnlyMemory<byte> payload) => Convert.ToBase64String(payload.Span);

    private sealed class Bypass(IConsensus group, ConcurrentDictionary<string, bool> forwarded) : ConsensusDecorator(group)
    {
        public override Task<Applied> ProposeAsync(ReadOnlyMemory<byte> payload, ProposalKind kind, CancellationToken cancellationToken, ulong? leadTerm = null)
        {
            forwarded[Text(DriftedTags.Swap(payload))] = true;
            return base.ProposeAsync(payload, kind, cancellationToken, leadTerm);
        }
    }
}
