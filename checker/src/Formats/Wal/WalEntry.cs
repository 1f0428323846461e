using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Formats.Wal;

/// <summary>A Raft entry as a write-ahead log holds it (spec §3.1, §11.3).</summary>
/// <param name="Type">0 for a normal entry, 1 and 2 for changes of the configuration.</param>
/// <param name="Data">What was proposed, with its framing header.</param>
/// <param name="File">The segment.</param>
/// <param name="Offset">The record's byte offset in the segment.</param>
internal sealed record WalEntry(int Type, ulong Term, ulong Index, ReadOnlyMemory<byte> Data, string File, long Offset)
{
    /// <summary>The offset just after the entry's WAL record.</summary>
    internal long End { get; init; }

    /// <summary>Whether the log's payloads have an unknown format, so that their tags say nothing.</summary>
    internal bool HasUnknownPayload { get; init; }

    /// <summary>Parses the Raft entry in a WAL record. Returns null if it is malformed.</summary>
    internal static WalEntry? Parse(WalRecord record, string file)
    {
        var cursor = new ByteCursor(record.Data.Span);
        ulong type = 0, term = 0, index = 0;
        ReadOnlySpan<byte> data = default;
        while (cursor.TryField(out var field))
        {
            switch (field.Number)
            {
                case 1:
                    type = field.Value;
                    break;
                case 2:
                    term = field.Value;
                    break;
                case 3:
                    index = field.Value;
                    break;
                case 4:
                    data = field.Bytes;
                    break;
            }
        }

        if (!cursor.IsEmpty || index == 0 || type > 2)
            return null;
        return new WalEntry((int)type, term, index, ByteCursor.Within(record.Data, data), file, record.Offset) { End = record.End };
    }
}
