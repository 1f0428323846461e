using Elastickv.Node.Codecs;
using Elastickv.Node.Encryption;

namespace Elastickv.Node.StateMachine.Entries;

/// <summary>The common framing of encryption entries (spec §6): opcode, wire version, then big-endian fields.</summary>
internal static class EntryPayload
{
    private const byte Version = 0x01;

    public static WireWriter Write(Opcode opcode)
    {
        var writer = new WireWriter(new());
        writer.Byte((byte)opcode);
        writer.Byte(Version);
        return writer;
    }

    /// <summary>Validates the opcode and wire version, and returns a reader for the remaining fields.</summary>
    /// <exception cref="EncryptionException"><see cref="EncryptionError.FsmWireVersion"/> or <see cref="EncryptionError.FsmWireMalformed"/>.</exception>
    public static WireReader Read(ReadOnlySpan<byte> payload, Opcode opcode)
    {
        var reader = new WireReader(payload, Malformed);
        if (reader.Byte() != (byte)opcode)
            throw Malformed($"opcode is not 0x{(int)opcode:x2}");
        var version = reader.Byte();
        return version == Version ? reader : throw new EncryptionException(EncryptionError.FsmWireVersion, $"0x{version:x2}");
    }

    public static EncryptionException Malformed(string detail) => new(EncryptionError.FsmWireMalformed, detail);
}
