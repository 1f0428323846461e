using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Decorators;

/// <summary>
/// Decodes entry data that a leader is about to append: framed, and sealed after the raft cutover (spec §3.1).
/// </summary>
internal static class ProposedData
{
    /// <summary>Returns the proposal's payload, decrypted if sealed.</summary>
    public static ReadOnlyMemory<byte> Payload(ReadOnlyMemory<byte> data, NodeCipher cipher) =>
        cipher.IsActive ? RaftEnvelope.Open(cipher.Keys, data.Span[ProposalFraming.HeaderSize..]) : data[ProposalFraming.HeaderSize..];

    /// <summary>Returns the framed entry data with its payload decrypted.</summary>
    public static ReadOnlyMemory<byte> InClear(ReadOnlyMemory<byte> data, NodeCipher cipher) =>
        (byte[])[.. data.Span[..ProposalFraming.HeaderSize], .. Payload(data, cipher).Span];

    /// <summary>Checks whether the entry data is the raft cutover marker.</summary>
    public static bool IsRaftCutover(ReadOnlyMemory<byte> data, NodeCipher cipher)
    {
        var payload = Payload(data, cipher).Span;
        return payload[0] == (byte)Opcode.Rotation && RotationEntry.Decode(payload).Subtag == RotationSubtag.EnableRaftEnvelope;
    }
}
