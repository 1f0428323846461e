using Elastickv.Jepsen.Checker.Formats.Bytes;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Bytes;

public sealed class Crc32Tests
{
    [Test]
    public void The_check_value_of_the_standard_comes_out_wherever_the_text_is_divided([Values(0, 1, 4, 8)] int at)
    {
        var text = Utf8("123456789");

        Assert.That(Crc32.Update(Crc32.Update(0, text.AsSpan(0, at)), text.AsSpan(at)), Is.EqualTo(0xCBF43926));
        Assert.That(Crc32C.Update(Crc32C.Update(0, text.AsSpan(0, at)), text.AsSpan(at)), Is.EqualTo(0xE3069283));
    }
}
