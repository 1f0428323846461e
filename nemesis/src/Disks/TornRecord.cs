using System.Buffers.Binary;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Google.Protobuf;

namespace Elastickv.Jepsen.Nemesis.Disks;

/// <summary>Simulates a torn WAL write, in which only a record's first sector reached the disk (spec §11.3).</summary>
internal static class TornRecord
{
    private const int Sector = 512;
    private const int Word = sizeof(ulong);

    /// <summary>An upper bound on the size of the record and entry headers, in bytes.</summary>
    private const int Head = 64;

    /// <summary>
    /// Returns a copy of the image with a partial entry appended to its WAL, or null if the WAL is empty or does not
    /// end cleanly.
    /// </summary>
    public static DiskImage? Append(DiskImage image)
    {
        image = RenamedFiles.Recognize(image);
        var log = new WalLog(image);
        if (log.Entries().LastOrDefault() is not { } last || log.Stops[^1] is not (var file, { Reason: WalStopReason.Preallocated or WalStopReason.EndOfFile } stop))
            return null;

        // Choose a length that needs no padding.
        var record = Enumerable.Range(3 * Sector, Word).Select(size => RecordOf(last, size)).First(bytes => bytes.Length % Word == 0);
        var (segment, begin) = (file.Read(), (int)stop.Offset + Word);
        Array.Resize(ref segment, Math.Max(segment.Length, begin + record.Length));
        BinaryPrimitives.WriteInt64LittleEndian(segment.AsSpan(begin - Word), record.Length);
        record.AsSpan(0, Head + Sector - ((begin + Head) % Sector)).CopyTo(segment.AsSpan(begin));
        return image with { Files = image.Files.Replace(file, file.With(segment)) };
    }

    /// <summary>
    /// Builds a WAL record for the next entry. Its checksum is arbitrary, since the record will be truncated.
    /// </summary>
    private static byte[] RecordOf(WalEntry before, int size) =>
        Message([(ulong)WalRecordType.Entry, 1], Message([0, before.Term, before.Index + 1], [RaftPayload.Proposal, .. Enumerable.Repeat((byte)'?', size)]));

    /// <summary>
    /// Encodes a protobuf message of varint fields followed by a bytes field, the layout of both WAL records and
    /// entries.
    /// </summary>
    private static byte[] Message(ulong[] numbers, byte[] data)
    {
        using var bytes = new MemoryStream();
        using var writer = new CodedOutputStream(bytes);
        foreach (var (place, number) in numbers.Index())
        {
            writer.WriteTag(place + 1, WireFormat.WireType.Varint);
            writer.WriteUInt64(number);
        }

        writer.WriteTag(numbers.Length + 1, WireFormat.WireType.LengthDelimited);
        writer.WriteBytes(ByteString.CopyFrom(data));
        writer.Flush();
        return bytes.ToArray();
    }
}
