using System.Buffers.Binary;
using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Harness.Clusters.Links;

/// <summary>A message from one node to another: a Raft append, or the body of any other gRPC request.</summary>
internal abstract record PeerMessage
{
    private const int AppendType = 3, GrpcHeader = 5;

    /// <summary>Reads the payload of an HTTP/2 DATA frame. Returns null unless it is one whole gRPC message.</summary>
    public static PeerMessage? ParseGrpc(ReadOnlySpan<byte> data)
    {
        if (data.Length < GrpcHeader || BinaryPrimitives.ReadUInt32BigEndian(data[1..]) != data.Length - GrpcHeader)
            return null;

        // elastickv wraps each raftpb.Message in the only field of its request. Its first field is the type.
        var cursor = new ByteCursor(data[GrpcHeader..]);
        if (!cursor.TryField(out var only) || !cursor.IsEmpty || only.Number != 1
            || only.Bytes is not [8, AppendType, ..])
            return new Request(data[GrpcHeader..].ToArray());
        var entries = ImmutableArray.CreateBuilder<(bool, byte[])>();
        for (var message = new ByteCursor(only.Bytes); message.TryField(out var field);)
        {
            if (field.Number == 7)
                entries.Add(ParseEntry(field.Bytes));
        }

        return new Append(entries.ToImmutable());
    }

    /// <summary>Reads a message in the reference node's own format. Returns null unless it is an append.</summary>
    public static PeerMessage? ParseReference(ReadOnlySpan<byte> body)
    {
        const int Header = 2 + (7 * sizeof(ulong)) + sizeof(uint), Position = 2 * sizeof(ulong);
        var cursor = new ByteCursor(body);
        if (body is not [AppendType, ..] || !cursor.TryTake(Header, out _))
            return null;
        var entries = ImmutableArray.CreateBuilder<(bool, byte[])>();
        while (cursor.TryTake(Position, out _) && cursor.TryByte(out var type) && cursor.TryUInt32(out var length)
            && cursor.TryTake((int)length, out var data))
            entries.Add((type != 0, data.ToArray()));
        return new Append(entries.ToImmutable());
    }

    private static (bool ChangesMembers, byte[] Data) ParseEntry(ReadOnlySpan<byte> entry)
    {
        (bool ChangesMembers, byte[] Data) found = (false, []);
        for (var cursor = new ByteCursor(entry); cursor.TryField(out var field);)
        {
            found = field.Number switch
            {
                1 => (field.Value != 0, found.Data),
                4 => (found.ChangesMembers, field.Bytes.ToArray()),
                _ => found,
            };
        }

        return found;
    }

    public sealed record Append(ImmutableArray<(bool ChangesMembers, byte[] Data)> Entries) : PeerMessage;

    public sealed record Request(byte[] Body) : PeerMessage;
}
