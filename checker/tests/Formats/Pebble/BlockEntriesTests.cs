using Elastickv.Jepsen.Checker.Formats.Pebble;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Pebble;

internal sealed class BlockEntriesTests
{
    [TestCase("00000000", ExpectedResult = "True ")]
    [TestCase("000201 6162 31  020101 63 32  010100 7a  00000000 01000000", ExpectedResult = "True ab=1 abc=2 az=")]
    [TestCase("000000", ExpectedResult = "False ")]
    [TestCase("01000000", ExpectedResult = "False ")]
    [TestCase("000100 61  020000  00000000", ExpectedResult = "False a=")]
    [TestCase("0000  00000000", ExpectedResult = "False ")]
    [TestCase("000200 61  00000000", ExpectedResult = "False ")]
    [TestCase("000102 61 31  00000000", ExpectedResult = "False ")]
    [TestCase("00 8080808010 00  00000000", ExpectedResult = "False ")]
    [TestCase("00 00 8080808010  00000000", ExpectedResult = "False ")]
    public string Keys_share_their_beginning_with_the_one_before(string block)
    {
        var entries = new List<(byte[] Key, ReadOnlyMemory<byte> Value)>();
        return $"{BlockEntries.TryRead(Hex(block), entries)} {Listed(entries.Select(entry => $"{TextOf(entry.Key)}={TextOf(entry.Value.Span)}"))}";
    }
}
