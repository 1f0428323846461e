using System.Buffers.Binary;
using System.Text;

namespace Elastickv.Node.Transport.Peers;

/// <summary>
/// The header of a peer stream: magic 4 ‖ version 1 ‖ BE8 sender ‖ BE8 receiver ‖ BE4 sender's election timeout in ms.
/// The receiver rejects a wrong id, and limits its lease by the timeout.
/// </summary>
internal readonly record struct PeerHello(string Magic, ulong From, ulong To, uint ElectionMs)
{
    /// <summary>The magic prefix of a Raft message stream.</summary>
    public const string Messages = "EKVR";

    /// <summary>The magic prefix of a snapshot stream.</summary>
    public const string Snapshot = "EKVS";

    public const int Size = 25;

    private const byte Version = 2;

    public byte[] Encode()
    {
        var bytes = new byte[Size];
        Encoding.ASCII.GetBytes(Magic, bytes);
        bytes[4] = Version;
        BinaryPrimitives.WriteUInt64BigEndian(bytes.AsSpan(5), From);
        BinaryPrimitives.WriteUInt64BigEndian(bytes.AsSpan(13), To);
        BinaryPrimitives.WriteUInt32BigEndian(bytes.AsSpan(21), ElectionMs);
        return bytes;
    }

    /// <exception cref="InvalidDataException">The version is unknown.</exception>
    public static PeerHello Decode(ReadOnlySpan<byte> bytes)
    {
        if (bytes[4] != Version)
            throw new InvalidDataException($"peer stream of version {bytes[4]}");
        return new PeerHello(
            Encoding.ASCII.GetString(bytes[..4]), BinaryPrimitives.ReadUInt64BigEndian(bytes[5..]), BinaryPrimitives.ReadUInt64BigEndian(bytes[13..]),
            BinaryPrimitives.ReadUInt32BigEndian(bytes[21..]));
    }
}
