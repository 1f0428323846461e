using System.Buffers.Binary;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Google.Protobuf;

namespace Elastickv.Jepsen.Nemesis.Disks;

/// <summary>What a crash leaves of a write to the log whose first sector reached the disk, and the others not (spec §11.3).</summary>
internal static class TornRecord
{
    private const int Sector = 512;
    private const int Word = sizeof(ulong);

    /// <summary>Both messages' fields before the payload are shorter.</summary>
    private const int Head = 64;

    /// <summary>The same image with the beginning of the next entry behind its log; null if that has no entry, or ends in anything but a whole record.</summary>
    public static DiskImage? Append(DiskImage image)
    {
        var log = new WalLog(image);
        if (log.Entries().LastOrDefault() is not { } last || log.Stops[^1] is not (var file, { Reason: WalStopReason.Preallocated or WalStopReason.EndOfFile } stop))
            return null;

        // Of such a length that it needs no padding.
        var record = Enumerable.Range(3 * Sector, Word).Select(size => RecordOf(last, size)).First(bytes => bytes.Length % Word == 0);
        var (segment, begin) = (file.Read(), (int)stop.Offset + Word);
        Array.Resize(ref segment, Math.Max(segment.Length, begin + record.Length));
        BinaryPrimitives.WriteInt64LittleEndian(segment.AsSpan(begin - Word), record.Length);
        record.AsSpan(0, Head + Sector - ((begin + Head) % Sector)).CopyTo(segment.AsSpan(begin));
        return image with { Files = image.Files.Replace(file, file.With(segment)) };
    }

    /// <summary>Its checksum is that of bytes which nobody will see: any number does.</summary>
    private static byte[] RecordOf(WalEntry before, int size) =>
        Message([(ulong)WalRecordType.Entry, 1], Message([0, before.Term, before.Index + 1], [RaftPayload.Proposal, .. Enumerable.Repeat((byte)'?', size)]));

    /// <summary>Record and entry have one shape: numbers in the fields from 1 on, then bytes.</summary>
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
