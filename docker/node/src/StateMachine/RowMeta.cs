using System.Buffers.Binary;
using Elastickv.Node.Replicated;
using Google.Protobuf;

namespace Elastickv.Node.StateMachine;

/// <summary>
/// Transaction metadata, carried as the first mutation of a <see cref="RowRequest"/> in one of upstream's two
/// encodings.
/// </summary>
/// <param name="Primary">The row that decides the transaction.</param>
/// <param name="Commit">The version of its rows.</param>
/// <param name="Previous">The commit timestamp of the attempt that it repeats, or 0.</param>
internal sealed record RowMeta(ByteString Primary, ulong Commit, ulong Previous = 0)
{
    private const byte HasCommitAndPrevious = 6;

    public static RowMeta Of(RowRequest request)
    {
        var value = request.Mutations[0].Value.Span;
        return value[0] == 1
            ? new(ByteString.CopyFrom(value[25..]), Read(value[9..]))
            : new(ByteString.CopyFrom(value[10..^16]), Read(value[^16..]), Read(value[^8..]));
    }

    public RowMutation ToMutation()
    {
        byte[] primary = [.. Encode((ulong)Primary.Length), .. Primary.Span];
        byte[] value = Previous == 0
            ? [1, .. Encode(0), .. Encode(Commit), .. primary]
            : [2, HasCommitAndPrevious, .. primary, .. Encode(Commit), .. Encode(Previous)];
        return new RowMutation { Key = ByteString.CopyFromUtf8("!txn|meta|"), Value = ByteString.CopyFrom(value) };
    }

    /// <summary>The row that holds the commit timestamp once the primary has committed.</summary>
    public byte[] RecordKey(ulong start) => [.. "!txn|cmt|"u8, .. Primary.Span, .. Encode(start)];

    public static ulong Read(ReadOnlySpan<byte> number) => BinaryPrimitives.ReadUInt64BigEndian(number);

    public static byte[] Encode(ulong number)
    {
        var bytes = new byte[sizeof(ulong)];
        BinaryPrimitives.WriteUInt64BigEndian(bytes, number);
        return bytes;
    }
}
