using Elastickv.Jepsen.Checker.Formats.Bytes;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Bytes;

internal sealed class WindowStreamTests
{
    [TestCase(0, SeekOrigin.Begin, ExpectedResult = "0 cdefg")]
    [TestCase(2, SeekOrigin.Current, ExpectedResult = "3 fg")]
    [TestCase(-1, SeekOrigin.End, ExpectedResult = "4 g")]
    [TestCase(1, SeekOrigin.End, ExpectedResult = "6 ")]
    public string A_window_stream_seeks_and_ends_within_its_range(int offset, SeekOrigin origin)
    {
        var window = new WindowStream(new MemoryStream(Utf8("abcdefghij")), 2, 5) { Position = 1 };

        Assert.That((window.CanRead, window.CanSeek, window.CanWrite, window.Length), Is.EqualTo((true, true, false, 5L)));
        return $"{window.Seek(offset, origin)} {TextOf(Drain(window))}";
    }
}
