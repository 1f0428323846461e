using System.Buffers;
using Elastickv.Node.Codecs;

namespace Elastickv.Node.Raft;

/// <summary>A change of membership by one member (raftpb.ConfChange): the data of an <see cref="EntryType.ConfChange"/> entry.</summary>
/// <param name="NodeId">The member concerned; never 0.</param>
/// <param name="Context">Opaque host data, such as the id and address.</param>
public readonly record struct ConfChange(ConfChangeType Type, ulong NodeId, ReadOnlyMemory<byte> Context = default)
{
    private const int IdField = 1, TypeField = 2, NodeIdField = 3, ContextField = 4;

    /// <summary>Protobuf bytes of raftpb.ConfChange, with every field present as etcd writes them.</summary>
    public byte[] Encode()
    {
        var buffer = new ArrayBufferWriter<byte>(Context.Length + 32);
        var writer = new ProtoWriter(buffer);
        writer.Varint(IdField, 0);
        writer.Varint(TypeField, (ulong)Type);
        writer.Varint(NodeIdField, NodeId);
        if (!Context.IsEmpty)
            writer.Bytes(ContextField, Context.Span);
        return buffer.WrittenSpan.ToArray();
    }

    /// <summary>Parses a raftpb.ConfChange message.</summary>
    /// <exception cref="InvalidDataException">The bytes are no ConfChange.</exception>
    public static ConfChange Decode(ReadOnlyMemory<byte> data)
    {
        var reader = new ProtoReader(data.Span);
        var change = default(ConfChange);
        while (reader.Next())
        {
            change = (reader.Field, reader.HasLength) switch
            {
                (IdField, false) => change,
                (TypeField, false) => change with { Type = (ConfChangeType)reader.Number },
                (NodeIdField, false) => change with { NodeId = reader.Number },
                (ContextField, true) => change with { Context = reader.Content.ToArray() },
                _ => throw new InvalidDataException($"ConfChange: unexpected field {reader.Field}"),
            };
        }

        return change.NodeId != 0 && Enum.IsDefined(change.Type)
            ? change
            : throw new InvalidDataException($"ConfChange: type {(int)change.Type}, node {change.NodeId}");
    }
}
