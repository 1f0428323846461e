using System.Buffers.Binary;

namespace Elastickv.Node.Redis.Data;

/// <param name="Words">Alternating field names and values.</param>
public sealed record StreamEntry(StreamId Id, IReadOnlyList<byte[]> Words)
{
    public static StreamEntry Parse(StreamId id, ReadOnlySpan<byte> stored)
    {
        var words = new List<byte[]>();
        while (!stored.IsEmpty)
        {
            int length = stored.Length < sizeof(int) ? -1 : BinaryPrimitives.ReadInt32BigEndian(stored);
            if (length < 0 || length > stored.Length - sizeof(int))
                throw new CorruptValueException($"stream entry {id} is cut off");
            words.Add(stored.Slice(sizeof(int), length).ToArray());
            stored = stored[(sizeof(int) + length)..];
        }

        return new StreamEntry(id, words);
    }

    public byte[] ToBytes()
    {
        var stored = new byte[Words.Sum(word => sizeof(int) + word.Length)];
        Span<byte> rest = stored;
        foreach (byte[] word in Words)
        {
            BinaryPrimitives.WriteInt32BigEndian(rest, word.Length);
            word.CopyTo(rest[sizeof(int)..]);
            rest = rest[(sizeof(int) + word.Length)..];
        }

        return stored;
    }
}
