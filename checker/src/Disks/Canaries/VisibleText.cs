using System.Collections;
using System.Text;
using Elastickv.Jepsen.Checker.Disks.Needles;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Sidecars;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// Text that may always be on disk in cleartext (spec §2.8): user keys, node names, and fixed strings of the file
/// formats. Finding a value that occurs in this text proves no leak.
/// </summary>
internal static class VisibleText
{
    /// <summary>The names that Pebble and SQLite write into their own files.</summary>
    private static readonly string[] StoreWords =
    [
        "SQLite format 3\0", "leveldb.BytewiseComparator", "pebble.concatenate", "rocksdb.BuiltinBloomFilter",
        "fullfilter.rocksdb.BuiltinBloomFilter", "pebble.value_index",
        "pebble.num.value-blocks", "pebble.raw.point-tombstone.key.size", "pebble.num.deletions.sized",
        "pebble.colblk.schema", "rocksdb.block.based.table.index.type", "rocksdb.block.based.table.prefix.filtering",
        "rocksdb.block.based.table.whole.key.filtering", "rocksdb.comparator", "rocksdb.compression_options",
        "rocksdb.data.size", "rocksdb.deleted.keys", "rocksdb.external_sst_file.version", "rocksdb.filter.policy",
        "rocksdb.filter.size", "rocksdb.index.size", "rocksdb.merge.operands", "rocksdb.merge.operator",
        "rocksdb.num.data.blocks", "rocksdb.num.entries", "rocksdb.num.range-deletions", "rocksdb.properties",
        "rocksdb.property.collectors", "rocksdb.range_del", "rocksdb.raw.key.size", "rocksdb.raw.value.size",
    ];

    /// <summary>Returns a bit per needle, set if the needle occurs in text that is never encrypted.</summary>
    public static BitArray Find(NeedleIndex index, int needles, RunRecord run)
    {
        var visible = new BitArray(needles);
        var matches = new List<Match>();
        foreach (var text in Texts(run))
        {
            matches.Clear();
            index.Search(text, matches);
            foreach (var match in matches)
                visible[match.Needle] = true;
        }

        return visible;
    }

    /// <summary>
    /// Lists the text that is never encrypted: user keys with their storage prefix, format strings and node names.
    /// </summary>
    public static IEnumerable<byte[]> Texts(RunRecord run)
    {
        foreach (var key in run.Canaries.Select(canary => canary.Key).Distinct(StringComparer.Ordinal))
            yield return StringValue.EncodeKey(Encoding.UTF8.GetBytes(key));
        yield return Encoding.UTF8.GetBytes(string.Join(' ', [.. SidecarReader.Words, .. StoreWords, .. run.Nodes]));
    }
}
