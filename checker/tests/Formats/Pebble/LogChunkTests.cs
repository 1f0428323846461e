using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Pebble;

internal sealed class LogChunkTests
{
    [TestCase(1, ExpectedResult = "Full of , 7")]
    [TestCase(4, ExpectedResult = "Last of , 7")]
    [TestCase(5, ExpectedResult = "Full of 7, 11")]
    [TestCase(6, ExpectedResult = "First of 7, 11")]
    [TestCase(9, ExpectedResult = "Full of 7, 19")]
    [TestCase(11, ExpectedResult = "Middle of 7, 19")]
    [TestCase(12, ExpectedResult = "Last of 7, 19")]
    [TestCase(13, ExpectedResult = null)]
    [TestCase(0, ExpectedResult = null)]
    public string? The_chunk_type_determines_the_record_part_and_header_format(byte type)
    {
        var bytes = ForgedBlocks.Chunk(type, []);

        Assert.That(Beginnings(bytes).Where(cut => LogChunk.TryParseHeader(cut, out _)), Is.Empty);
        return LogChunk.TryParse(bytes, out var chunk) ? $"{chunk.Part} of {chunk.LogNumber}, {chunk.Size}" : null;
    }
}
