using System.Buffers.Binary;
using System.IO.Compression;
using Elastickv.Node.Codecs;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Snapshots;

/// <summary>A snapshot's rows under a drift: with other lengths, perhaps compressed, and up to an empty key.</summary>
internal static class DriftedRows
{
    public static byte[] Encode(RowSnapshot rows)
    {
        using var body = new MemoryStream();
        using (var writer = new BinaryWriter(Wrap(body, CompressionMode.Compress)))
        {
            var visitor = new RowWriter(writer, rows.Keys, Drift.Current.Framing);
            rows.Scan([], [], ref visitor);
            visitor.Visit([], []);
        }

        return Drift.Current.Compression == 3 ? SnappyFrames.Encode(body.ToArray()) : body.ToArray();
    }

    public static void Scan<TVisitor>(byte[] body, KeyFormat keys, ref TVisitor visitor)
        where TVisitor : IRowVisitor, allows ref struct
    {
        body = Drift.Current.Compression == 3 ? SnappyFrames.Decode(body) : body;
        using var reader = new BinaryReader(Wrap(new MemoryStream(body), CompressionMode.Decompress));
        while (Read() is [_, ..] key && visitor.Visit(keys.Decode(key), Read()))
        {
        }

        byte[] Read() => reader.ReadBytes(Drift.Current.Framing switch
        {
            1 => reader.Read7BitEncodedInt(),
            2 => BinaryPrimitives.ReverseEndianness(reader.ReadInt32()),
            _ => reader.ReadInt32(),
        });
    }

    private static Stream Wrap(Stream stream, CompressionMode mode) => Drift.Current.Compression switch
    {
        1 => new GZipStream(stream, mode),
        2 => new ZstandardStream(stream, mode),
        _ => stream,
    };

    private readonly struct RowWriter(BinaryWriter writer, KeyFormat keys, int framing) : IRowVisitor
    {
        public bool Visit(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
        {
            Write(keys.Encode(key));
            Write(value);
            return true;
        }

        private void Write(ReadOnlySpan<byte> part)
        {
            if (framing == 1)
                writer.Write7BitEncodedInt(part.Length);
            else
                writer.Write(framing == 2 ? BinaryPrimitives.ReverseEndianness(part.Length) : part.Length);
            writer.Write(part);
        }
    }
}
