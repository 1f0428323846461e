using System.Buffers.Binary;
using Elastickv.Node.Raft;

namespace Elastickv.Node.StateMachine.Entries;

/// <summary>Framing of a normal entry's data (spec §3.1): <c>0x01 ‖ BE8 proposal id ‖ payload</c>. It is never encrypted.</summary>
public static class ProposalFraming
{
    public const int HeaderSize = 1 + sizeof(ulong);

    private const byte Version = 0x01;

    /// <summary>Writes the version byte and proposal id.</summary>
    public static void WriteHeader(Span<byte> data, ulong id)
    {
        data[0] = Version;
        BinaryPrimitives.WriteUInt64BigEndian(data[1..], id);
    }

    /// <summary>Checks for a valid proposal header followed by a non-empty payload.</summary>
    public static bool IsFramed(ReadOnlySpan<byte> data) => data.Length > HeaderSize && data[0] == Version;

    /// <summary>Returns the payload of an entry; empty if it is no framed proposal.</summary>
    public static ReadOnlyMemory<byte> FindPayload(Entry entry) =>
        entry.Type == EntryType.Normal && IsFramed(entry.Data.Span) ? entry.Data[HeaderSize..] : default;

    /// <summary>Splits entry data into proposal id and payload.</summary>
    /// <exception cref="InvalidDataException">The data is no framed proposal. The entry was damaged at rest: applying must halt.</exception>
    public static (ulong Id, ReadOnlyMemory<byte> Payload) Decode(ReadOnlyMemory<byte> data)
    {
        if (!IsFramed(data.Span))
            throw new InvalidDataException($"raft entry: {data.Length} bytes are no framed proposal");
        return (BinaryPrimitives.ReadUInt64BigEndian(data.Span[1..]), data[HeaderSize..]);
    }
}
