using Elastickv.Node.Encryption;
using Elastickv.Node.StateMachine.Entries;

namespace Elastickv.Node.Defects.Upstream;

internal static class Rotations
{
    /// <summary>Returns the key rotation in a payload, or null for any other entry and for a malformed one.</summary>
    public static RotationEntry? Find(ReadOnlySpan<byte> payload)
    {
        if (payload is not [(byte)Opcode.Rotation, _, (byte)RotationSubtag.RotateDek, ..])
            return null;
        try
        {
            // Reading the purpose validates it.
            var entry = RotationEntry.Decode(payload);
            return entry with { PurposeByte = (byte)entry.Purpose };
        }
        catch (EncryptionException)
        {
            return null;
        }
    }
}
