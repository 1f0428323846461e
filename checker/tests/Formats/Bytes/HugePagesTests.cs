using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Bytes;

internal sealed class HugePagesTests
{
    [Test]
    public void An_array_has_the_length_that_was_asked_for_or_is_refused()
    {
        Assert.That(HugePages.Array<int>(3), Is.EqualTo(new int[3]));
        Assert.That(() => HugePages.Array<int>(1L << 32), Throws.TypeOf<OverflowException>());
    }
}
