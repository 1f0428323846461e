using Elastickv.Node.Codecs;
using Elastickv.Node.Logging;
using Elastickv.Node.Seams;
using Elastickv.Node.Wal;

namespace Elastickv.Node.Defects.Unscripted;

/// <summary>
/// The removal of conflicting log entries takes effect in memory only. The next start finds them before the entries
/// that replaced them, and fails.
/// Modelled on https://github.com/qdrant/qdrant/pull/1329.
/// </summary>
internal sealed class TruncationNotReplayed(NodeLog log) : UnscriptedDefect("truncation-not-replayed", log)
{
    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Start = seams.Start with
        {
            Log = (replay, options) =>
            {
                RequireAscending(Path.Combine(options.DataDirectory, DataNames.Log));
                return seams.Start.Log(replay, options);
            },
        },
    };

    private static IEnumerable<ulong> ReadIndexes(string directory)
    {
        var checksum = 0u;
        foreach (var name in SegmentName.List(directory))
        {
            var reader = new RecordReader(File.ReadAllBytes(Path.Combine(directory, name.ToString())), checksum);
            while (reader.Next() == RecordStatus.Record)
            {
                if (reader.Current.Type == RecordType.Entry)
                    yield return RaftProto.ReadEntry(reader.Current.Data.Span).Index;
            }

            checksum = reader.Checksum;
        }
    }

    private void RequireAscending(string directory)
    {
        var previous = 0UL;
        foreach (var index in ReadIndexes(directory))
        {
            if (index <= previous)
            {
                ReportTriggered();
                throw new WalDamagedException($"entry {index} follows {previous}");
            }

            previous = index;
        }
    }
}
