using System.Buffers.Binary;

namespace Elastickv.Jepsen.Checker.Formats.Wal;

/// <summary>The framing of a normal entry's data (spec §3.1): version ‖ BE8 id ‖ payload. The header is never encrypted.</summary>
/// <param name="Framing">1 proposal, 2 read-index context, 3 context of a configuration change.</param>
/// <param name="Body">The FSM bytes, in clear or inside a raft envelope.</param>
internal readonly record struct RaftPayload(byte Framing, ulong Id, ReadOnlyMemory<byte> Body)
{
    /// <summary>The framing byte of a proposal, the only kind of entry that is encrypted.</summary>
    public const byte Proposal = 1;

    internal const byte LastFraming = 3;
    private const int HeaderSize = 9;

    /// <summary>Splits an entry's data into header and body. Returns false if the framing is invalid.</summary>
    public static bool TryParse(ReadOnlyMemory<byte> data, out RaftPayload payload)
    {
        payload = default;
        if (data.Length < HeaderSize || data.Span[0] is 0 or > LastFraming)
            return false;
        payload = new RaftPayload(data.Span[0], BinaryPrimitives.ReadUInt64BigEndian(data.Span[1..]), data[HeaderSize..]);
        return true;
    }
}
