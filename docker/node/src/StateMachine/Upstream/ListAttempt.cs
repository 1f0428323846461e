using System.Buffers;
using System.Buffers.Binary;
using System.Text;
using Elastickv.Node.Codecs;
using Elastickv.Node.Replicated;
using Elastickv.Node.StateMachine.Entries;

namespace Elastickv.Node.StateMachine.Upstream;

/// <summary>
/// What upstream's transaction for a list push has beside the list's rows: metadata of version 4 with the attempt's id,
/// and a write of the list's fence. It is logged as one of upstream's requests, in a batch before the push.
/// </summary>
internal sealed record ListAttempt(byte[] List, ulong Commit)
{
    public static ReadOnlySpan<byte> FenceValue => "\0elastickv:redis-occ-fence:v1"u8;

    public byte[] Fence => [.. "!redis|txn-wide-list|"u8, .. List];

    public byte[] Id => [.. new byte[sizeof(ulong)], .. BigEndian(Commit)];

    /// <summary>Returns the payload with an attempt in front if it pushes to a list, and otherwise unchanged.</summary>
    public static ReadOnlyMemory<byte> Add(ReadOnlyMemory<byte> payload)
    {
        if (payload.Span is not [(byte)Opcode.Single, .. var request] || request.IndexOf("PUSH"u8) < 0
            || Of(Request.Parser.ParseFrom(request)) is not { } attempt)
        {
            return payload;
        }

        var batch = new ArrayBufferWriter<byte>();
        batch.Write([(byte)Opcode.Batch]);
        new ProtoWriter(batch).Bytes(1, attempt.Encode());
        new ProtoWriter(batch).Bytes(1, request);
        return batch.WrittenMemory;
    }

    /// <summary>Returns the push in a batch that <see cref="Add"/> made, and null for any other batch.</summary>
    public static Request? FindPush(ReadOnlySpan<byte> batch)
    {
        // A request of this node has its timestamp where upstream's has the 1 of a transaction.
        var reader = new ProtoReader(batch);
        return reader.Next() && reader.Content is [1 << 3, 1, ..] && reader.Next()
            ? Request.Parser.ParseFrom(reader.Content)
            : null;
    }

    public static ListAttempt? Of(Request request) => request.Commands.FirstOrDefault(IsPush) is { } push
        ? new(push.Args[1].ToByteArray(), request.Timestamp)
        : null;

    public static byte[] BigEndian(ulong number)
    {
        var bytes = new byte[sizeof(ulong)];
        BinaryPrimitives.WriteUInt64BigEndian(bytes, number);
        return bytes;
    }

    private static bool IsPush(Command command) =>
        command.Args is [var name, _, ..] && (Ascii.Equals(name.Span, "RPUSH"u8) || Ascii.Equals(name.Span, "LPUSH"u8));

    private static ReadOnlySpan<byte> Mutation(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
    {
        var mutation = new ArrayBufferWriter<byte>();
        new ProtoWriter(mutation).Bytes(2, key);
        new ProtoWriter(mutation).Bytes(3, value);
        return mutation.WrittenSpan;
    }

    /// <summary>Encodes <c>{1: transactional, 3: start, 4: mutations, 7: the fences that it may pass}</c>.</summary>
    private ReadOnlySpan<byte> Encode()
    {
        const byte Version = 4, HasCommit = 2;
        byte[] meta = [Version, HasCommit, .. BigEndian((ulong)Fence.Length), .. Fence, .. BigEndian(Commit), .. Id];
        var request = new ArrayBufferWriter<byte>();
        var writer = new ProtoWriter(request);
        writer.Varint(1, 1);
        writer.Varint(3, Commit - 1);
        writer.Bytes(4, Mutation("!txn|meta|"u8, meta));
        writer.Bytes(4, Mutation(Fence, FenceValue));
        writer.Bytes(7, Fence);
        return request.WrittenSpan;
    }
}
