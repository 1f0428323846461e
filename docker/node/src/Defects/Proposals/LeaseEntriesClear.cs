using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Proposals;

internal sealed class LeaseEntriesClear() : Defect("lease-entries-clear", "D-57")
{
    public override string Summary => "The HLC lease entries that the leader proposes are not encrypted.";

    public override Detector FoundBy => new("idle-after-cutover", "envelopes");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Append = (append, cipher) => cipher is null ? append : data =>
            append(IsLease(ProposedData.Payload(data, cipher)) ? ProposedData.InClear(data, cipher) : data),
        Cipher = parts => new Lenient(parts),
    };

    private static bool IsLease(ReadOnlyMemory<byte> payload) =>
        DriftedTags.Swap(payload).Span is [(byte)Opcode.HlcLease, _, _, _, _, _, _, _, _];

    private sealed class Lenient(CipherParts parts) : NodeCipher(parts)
    {
        public override ReadOnlyMemory<byte> Open(ulong index, ReadOnlyMemory<byte> payload) =>
            IsLease(payload) ? payload : base.Open(index, payload);
    }
}
