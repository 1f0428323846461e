using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Needles;

internal sealed class ShortestRunTests
{
    [TestCase(0x30, 32, 32)]
    [TestCase(0x63, 32, 35)]
    [TestCase(0x80, 32, 43)]
    [TestCase(0x30, 20, 20)]
    public void Bytes_that_all_differ_are_shortest_as_utf8_or_base64(int first, int length, int shortest) =>
        Assert.That(ShortestRun.Of([.. Enumerable.Range(first, length).Select(value => (byte)value)]), Is.EqualTo(shortest));

    [TestCase(1, 16, 16)]
    [TestCase(23, 23, 47)]
    [TestCase(24, 48, 48)]
    public void Values_with_under_24_distinct_bytes_may_be_shorter_when_compressed(int different, int least, int most) =>
        Assert.That(ShortestRun.Of([.. Enumerable.Range(0, 48).Select(i => (byte)('A' + (i % different)))]), Is.InRange(least, most));
}
