using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Workloads.Tampering;

/// <summary>Appends a proposal to the Raft log of a disk image, with valid checksums (spec §11.3).</summary>
internal static class LogEdits
{
    /// <summary>Returns null if the default group has no log with an entry and a hard state.</summary>
    /// <param name="isCommitted">If false, the node commits the entry itself once it leads again.</param>
    public static DiskImage? Append(DiskImage image, byte[] proposal, bool isCommitted)
    {
        var segment = image.Files
            .Where(file => Places.Of(file.Path) == Place.RaftLog && Places.GroupOf(file.Path) is null or 1)
            .MaxBy(file => file.Path, StringComparer.Ordinal);
        List<WalRecord> records = segment is null ? [] : [.. new WalSegment(segment).Records()];
        if (records.FindLast(record => record.Type == WalRecordType.Entry) is not { } entry
            || WalEntry.Parse(entry, segment!.Path) is not { } last
            || records.FindLast(record => record.Type == WalRecordType.HardState) is not { } state)
            return null;
        var old = segment.ReadContent().Span[..(int)records[^1].End];
        var crc = (uint)ReadNumber(old[((int)records[^1].Offset + sizeof(ulong))..], field: 2);
        var (term, vote) = (ReadNumber(state.Data.Span, field: 1), ReadNumber(state.Data.Span, field: 2));
        byte[] data = [.. Enumerable.Repeat(RaftPayload.Proposal, 1 + sizeof(ulong)), .. proposal];
        var added = Frame(WalRecordType.Entry, Protobuf.Encode(0UL, term, last.Index + 1, data), ref crc);
        var commit =
            isCommitted ? Frame(WalRecordType.HardState, Protobuf.Encode(term, vote, last.Index + 1), ref crc) : [];
        var longer = DiskFile.Of(segment.Path, [.. old, .. added, .. commit]) with { Mode = segment.Mode };
        return image with { Files = image.Files.Replace(segment, longer) };
    }

    private static ulong ReadNumber(ReadOnlySpan<byte> message, int field)
    {
        for (var cursor = new ByteCursor(message); cursor.TryField(out var next);)
        {
            if (next.Number == field)
                return next.Value;
        }

        return 0;
    }

    private static byte[] Frame(WalRecordType type, byte[] data, ref uint crc)
    {
        var record = Protobuf.Encode((ulong)type, (ulong)(crc = Crc32C.Update(crc, data)), data);
        var padding = -record.Length & 7;
        var word = (ulong)record.Length + (padding == 0 ? 0 : (ulong)(0x80 + padding) << 56);
        return [.. ByteEdit.ToBigEndian(word, sizeof(ulong)).Reverse(), .. record, .. new byte[padding]];
    }
}
