using Elastickv.Node.Codecs;

namespace Elastickv.Node.StateMachine.Entries;

/// <summary>Gives some entries another first byte in the log. Those of encryption keep theirs.</summary>
internal static class DriftedTags
{
    /// <summary>Converts a payload to its logged form, and back.</summary>
    public static ReadOnlyMemory<byte> Swap(ReadOnlyMemory<byte> payload)
    {
        var drift = Drift.Current;
        if (drift.Tags == 0 || payload.Span is not [var tag, .. var body])
            return payload;

        // No opcode has the high bit, so a tag and its partner never collide with another.
        var mask = 0x80 | drift.Draw("tag mask", 0x80);
        var opcode = tag < 0x80 ? tag : tag ^ mask;
        return OpcodeRange.IsEncryption((Opcode)opcode) || drift.Draw($"tag {opcode}", 4) == 0
            ? payload
            : (byte[])[(byte)(tag ^ mask), .. body];
    }
}
