using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedSnapshot;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.DataFolders;

internal sealed class PebbleRowsTests
{
    [Test]
    public void A_batch_with_a_single_version_gives_its_applied_index()
    {
        var log = new ForgedPebbleLog(1).Batch(10, Row("a", 5), Row("b", 5), Applied(1)).Batch(20, Row("a", 6), Row("b", 7), Row("c", 7), Applied(2))
            .Batch(30, Row("a", 8)).Batch(40, Applied(4));
        var rows = new PebbleRows(ImageOf(), FileOf(log.ToArray(), "1.log"));
        var told = new List<(ulong, ulong)>();
        rows.Batches((row, index) => told.Add((row.CommitTimestamp, index)));
        Assert.That(Listed(told), Is.EqualTo("(5, 1) (5, 1)"));
        Assert.That(Listed(rows.Applied()), Is.EqualTo("(10, 1) (20, 2) (40, 4)"));
        Assert.That(Listed(rows.Read().Select(row => row.Sequence)), Is.EqualTo("10 11 12 20 21 22 23 30 40"));
    }

    [Test]
    public void The_applied_index_in_a_table_holds_from_the_next_sequence_number()
    {
        var table = ForgedTable.Of([new ForgedRow(Applied(3).Key, Applied(3).Value), Sealer.Clear("a", 5, [])]);

        Assert.That(Listed(new PebbleRows(ImageOf(), FileOf(table)).Applied()), Is.EqualTo("(8, 3)"));
    }

    private static (byte[] Key, byte[] Value) Row(string key, ulong version) => (Sealer.RowKey(key, version), new byte[9]);

    private static (byte[] Key, byte[] Value) Applied(ulong index) => (Utf8("_meta_applied_index"), Little(index));
}
