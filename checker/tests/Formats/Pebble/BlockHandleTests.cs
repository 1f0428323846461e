using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Pebble;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Pebble;

internal sealed class BlockHandleTests
{
    [TestCase("02 03", ExpectedResult = 10L)]
    [TestCase("ffffffffffffffff1f ffffffffffffffff1f", ExpectedResult = (1L << 62) + 3)]
    [TestCase("808080808080808020 00", ExpectedResult = null)]
    [TestCase("00 808080808080808020", ExpectedResult = null)]
    [TestCase("02", ExpectedResult = null)]
    public long? The_end_offset_of_a_block_handle_cannot_overflow(string bytes)
    {
        var cursor = new ByteCursor(Hex(bytes));
        return BlockHandle.TryParse(ref cursor, out var handle) ? handle.End : null;
    }
}
