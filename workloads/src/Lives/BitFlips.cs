using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>The edits that flip one bit in a Raft file of a stopped node.</summary>
internal static class BitFlips
{
    /// <summary>Parses <c>spoil log|peers|snapshot|snapshot-meta start|middle|end</c>; null for other words.</summary>
    public static DiskEdit? Parse(string part, string where)
    {
        var ending = part switch
        {
            "log" => DataPaths.SegmentExtension,
            "peers" => "peers.bin",
            "snapshot" => DataPaths.SnapshotExtension,
            "snapshot-meta" => DataPaths.TokenExtension,
            _ => null,
        };
        if (ending is null || where is not ("start" or "middle" or "end"))
            return null;
        return new(Apply) { Parts = ["log"], Causes = LifeViolations.Undecryptable };

        LifeState Apply(LifeState state, Life _)
        {
            var file = state.Subject.Files
                .Where(one => one.Path.EndsWith(ending, StringComparison.Ordinal)
                    && Places.GroupOf(one.Path) is null or 1 && Places.Of(one.Path) != Place.Store)
                .MaxBy(one => one.Path, StringComparer.Ordinal);
            if (file is null || ListPlaces(file) is not [_, ..] places)
                return state with { Lacks = $"a file *{ending}" };
            var bytes = file.ReadContent().ToArray();
            bytes[places[where switch { "start" => 0, "middle" => places.Count / 2, _ => places.Count - 1 }]] ^= 1;
            var flipped = DiskFile.Of(file.Path, bytes) with { Mode = file.Mode };
            return state.WithSubject(state.Subject with { Files = state.Subject.Files.Replace(file, flipped) });
        }
    }

    /// <summary>
    /// Lists the offsets that may be flipped. Timers add entries to a log, so there each is the last byte of a
    /// proposal, and only a checksum can notice. The last entry is left out: its damage may pass for a torn write.
    /// </summary>
    private static List<int> ListPlaces(DiskFile file)
    {
        if (Places.Of(file.Path) != Place.RaftLog)
            return [.. Enumerable.Range(0, (int)file.Length)];
        var content = file.ReadContent();
        return
        [
            .. new WalSegment(file).Records().Where(record => record.Type == WalRecordType.Entry)
                .Select(record => WalEntry.Parse(record, file.Path)).OfType<WalEntry>()
                .Where(entry => !entry.Data.IsEmpty).SkipLast(1)
                .Select(entry => content.Span[..(int)entry.End].LastIndexOf(entry.Data.Span) + entry.Data.Length - 1),
        ];
    }
}
