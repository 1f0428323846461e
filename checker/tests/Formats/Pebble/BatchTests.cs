using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Pebble;

internal sealed class BatchTests
{
    [TestCase("", ExpectedResult = "True ")]
    [TestCase("01 016b 0176  03 0178  00 016c", ExpectedResult = "True 5:Set:k=v 6:Delete:l=")]
    [TestCase("07 016b  16 016c", ExpectedResult = "True 5:SingleDelete:k= 6:IngestTable:l=")]
    [TestCase("02 016b 0176  0f 0161 017a  17 016b 0131", ExpectedResult = "True 5:Merge:k=v 6:RangeDelete:a=z 7:DeleteSized:k=1")]
    [TestCase("14 016b 0176  15 016b 0176", ExpectedResult = "True 5:RangeKeyUnset:k=v 6:RangeKeySet:k=v")]
    [TestCase("00 016b  63 016b", ExpectedResult = "False 5:Delete:k=")]
    [TestCase("01 016b 0276", ExpectedResult = "False ")]
    [TestCase("00 026b", ExpectedResult = "False ")]
    [TestCase("13 0161 017a  00 016b", ExpectedResult = "True 5:RangeKeyDelete:a=z 6:Delete:k=")]
    public string Operations_are_numbered_and_read_as_far_as_they_are_legal(string body)
    {
        var operations = new List<PebbleOperation>();
        var isLegal = Batch.TryRead(Hex("0500000000000000 02000000" + body), 0, operations);
        return $"{isLegal} {Listed(operations.Select(one => $"{one.Sequence}:{one.Kind}:{TextOf(one.Key.Span)}={TextOf(one.Value.Span)}"))}";
    }

    [Test]
    public void A_record_shorter_than_a_header_is_a_malformed_batch()
    {
        var log = new LogFile(FileOf(ForgedBlocks.Chunk(1, new byte[11])));

        Assert.That((log.Operations().Count(), Listed(log.Damage)), Is.EqualTo((0, "(0, a batch is malformed)")));
    }
}
