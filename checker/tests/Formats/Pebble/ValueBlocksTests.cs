using Elastickv.Jepsen.Checker.Formats.Pebble;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Pebble;

internal sealed class ValueBlocksTests
{
    private const string Two = "00 0a00 04  01 0201 04";

    [TestCase("00 08 010201", Two, ExpectedResult = "(10, 4) (258, 4)")]
    [TestCase("a202 05 010201", "00 2201 05", ExpectedResult = "(290, 5)")]
    [TestCase("a202 06 010201", Two, ExpectedResult = null)]
    [TestCase("00 08 010201", "00 2201 06", ExpectedResult = null)]
    [TestCase("00 08 010201", "01 0a00 04", ExpectedResult = null)]
    [TestCase("00 08 010201", Two + "02", ExpectedResult = null)]
    [TestCase("00 08 010801", "00 ffffffffffffffff 04", ExpectedResult = null)]
    [TestCase("00 08 010108", "00 04 ffffffffffffffff", ExpectedResult = null)]
    [TestCase("00 08 010201 00", Two, ExpectedResult = null)]
    [TestCase("00 08 0102", Two, ExpectedResult = null)]
    [TestCase("00 08 000000", Two, ExpectedResult = null)]
    public string? Value_block_handles_must_be_in_order_and_within_the_file(string entry, string index) =>
        Read(entry, index) is { } blocks ? Listed(blocks.Handles.Select(handle => (handle.Offset, handle.Length))) : null;

    [TestCase("05 00 00", ExpectedResult = "at 10")]
    [TestCase("03 01 03", ExpectedResult = "258")]
    [TestCase("03 01 04", ExpectedResult = null)]
    [TestCase("06 00 00", ExpectedResult = null)]
    [TestCase("01 02 00", ExpectedResult = null)]
    [TestCase("01 00", ExpectedResult = null)]
    [TestCase("01 00 00 00", ExpectedResult = null)]
    public string? A_handle_is_length_and_block_and_offset(string handle) => Read("00 08 010201", Two)!.Find(Hex(handle)) is { } value ? TextOf(value.Span) : null;

    [TestCase(1, ExpectedResult = 200)]
    [TestCase(2, ExpectedResult = 128)]
    public int Value_block_switches_are_limited_to_64_per_block(int used)
    {
        var blocks = Read("00 08 010201", Two)!;
        return Enumerable.Range(0, 200).TakeWhile(i => blocks.Find([1, (byte)(i % used), 0]) is not null).Count();
    }

    private static ValueBlocks? Read(string entry, string index) => ValueBlocks.Read(Hex(entry), 300, (handle, what) => what switch
    {
        "index of value blocks" => new TableBlock(handle.Offset, Hex(index), false),
        "value block" => new TableBlock(handle.Offset, Utf8($"at {handle.Offset}"), false),
        _ => null,
    });
}
