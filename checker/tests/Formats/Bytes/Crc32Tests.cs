using Elastickv.Jepsen.Checker.Formats.Bytes;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Bytes;

internal sealed class Crc32Tests
{
    [Test]
    public void Incremental_checksums_match_the_standard_check_value_at_any_split([Values(0, 1, 4, 8)] int at)
    {
        var text = Utf8("123456789");

        Assert.That(Crc32.Update(Crc32.Update(0, text.AsSpan(0, at)), text.AsSpan(at)), Is.EqualTo(0xCBF43926));
        Assert.That(Crc32C.Update(Crc32C.Update(0, text.AsSpan(0, at)), text.AsSpan(at)), Is.EqualTo(0xE3069283));
    }
}
