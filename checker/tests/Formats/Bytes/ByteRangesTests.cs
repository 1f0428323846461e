using Elastickv.Jepsen.Checker.Formats.Bytes;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Bytes;

internal sealed class ByteRangesTests
{
    [TestCase(new int[] { }, ExpectedResult = "(0, 10), 0 covered")]
    [TestCase(new[] { 0, 4, 4, 10 }, ExpectedResult = ", 10 covered")]
    [TestCase(new[] { 4, 10, 0, 4 }, ExpectedResult = ", 10 covered")]
    [TestCase(new[] { 6, 8, 1, 3 }, ExpectedResult = "(0, 1) (3, 6) (8, 10), 4 covered")]
    [TestCase(new[] { 1, 8, 2, 3 }, ExpectedResult = "(0, 1) (8, 10), 7 covered")]
    [TestCase(new[] { 5, 5, 7, 6 }, ExpectedResult = "(0, 10), 0 covered")]
    [TestCase(new[] { 0, 3, 12, 14 }, ExpectedResult = "(3, 10), 3 covered")]
    public string Gaps_are_the_bytes_that_no_range_covers(int[] borders)
    {
        var (ranges, copy) = (new ByteRanges(), new ByteRanges());
        foreach (var range in borders.Chunk(2))
            ranges.Add(range[0], range[1]);
        copy.Add(ranges);
        return $"{Listed(copy.Gaps(10))}, {copy.LengthIn(10)} covered";
    }

    [Test]
    public void Ranges_beyond_the_file_cover_nothing()
    {
        var ranges = new ByteRanges();
        ranges.Add(0, 12);
        ranges.Add(14, 16);
        Assert.That((ranges.Gaps(10).Count(), ranges.LengthIn(10)), Is.EqualTo((0, 10L)));
    }
}
