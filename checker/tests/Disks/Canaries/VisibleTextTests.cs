using System.Text;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

internal sealed class VisibleTextTests
{
    /// <summary>A user's value may equal a name that Pebble or SQLite writes into its own files.</summary>
    [TestCase("", "SQLite format 3\0|leveldb.BytewiseComparator|fullfilter.rocksdb.BuiltinBloomFilter")]
    [TestCase("pebble.", "concatenate|value_index|num.value-blocks|num.deletions.sized|colblk.schema")]
    [TestCase("pebble.raw.", "point-tombstone.key.size")]
    [TestCase("rocksdb.block.based.table.", "index.type|prefix.filtering|whole.key.filtering")]
    [TestCase("rocksdb.", "comparator|compression_options|data.size|deleted.keys|external_sst_file.version")]
    [TestCase("rocksdb.", "filter.policy|filter.size|index.size|merge.operands|merge.operator|properties")]
    [TestCase("rocksdb.", "property.collectors|range_del|raw.key.size|raw.value.size")]
    [TestCase("rocksdb.num.", "data.blocks|entries|range-deletions")]
    public void A_value_equal_to_an_internal_store_name_is_inconclusive(string prefix, string names)
    {
        foreach (var name in names.Split('|').Select(name => Encoding.ASCII.GetBytes(prefix + name)))
        {
            var run = Scans.Run([Scans.NewDisk().With("data/fsm.db/OPTIONS", name)], Scans.Written(name));
            Assert.That(Scans.Check(run).Verdict, Is.EqualTo(Verdict.Unknown), Encoding.ASCII.GetString(name));
        }
    }
}
