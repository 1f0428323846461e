using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Pebble;

internal sealed class OlderLogTests
{
    [TestCase(32_760, ExpectedResult = "(32768, 32778) (32778, 32785)")]
    [TestCase(32_770, ExpectedResult = "(32770, 32778) (32778, 32785)")]
    [TestCase(32_772, ExpectedResult = "(32772, 32785)")]
    [TestCase(32_785, ExpectedResult = "")]
    public string An_old_chunk_accounts_for_the_preceding_bytes_of_its_block(int end) =>
        Listed(OlderLog.RangesAfter(FileOf([.. Filled(32_770), .. ForgedBlocks.Chunk(1, [1]), .. ForgedBlocks.Chunk(1, [])]), end));
}
