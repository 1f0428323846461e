using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Needles;

internal sealed class StrideIndexTests
{
    [TestCase(16, 9)]
    [TestCase(39, 32)]
    [TestCase(64, 32)]
    public void The_stride_is_as_long_as_the_shortest_needle_allows(int length, int stride) =>
        Assert.That(new StrideIndex([new Needle(new byte[64], 0), new Needle(new byte[length], 0)], [0, 1]).Stride, Is.EqualTo(stride));

    /// <summary>A batch of 32 strides ends at 288.</summary>
    [Test]
    public void A_needle_at_the_end_of_a_text_is_found_once_on_either_side_of_a_batch([Values(1, 60)] int count, [Values(128, 256)] int kinds)
    {
        var random = new Random(7);
        Needle[] needles = [.. Enumerable.Range(0, count).Select(_ => new Needle(Enumerable.Range(0, 16).Select(_ => (byte)random.Next(kinds)).ToArray(), 0))];
        var index = new StrideIndex(needles, [.. Enumerable.Range(0, count)]);
        var matches = new List<Match>();

        for (var before = 270; before < 300; before++)
            index.Search([.. new byte[before], .. needles[0].Bytes.Span], matches);

        Assert.That(matches, Is.EqualTo(Enumerable.Range(270, 30).Select(before => new Match(0, before, Reversed: false))));
    }

    [Test]
    public void Texts_are_searched_for_in_runs_and_other_needles_outside_them()
    {
        byte[] text = [.. "0123456789abcdef"u8, .. Enumerable.Range(200, 24).Select(value => (byte)value)];
        var index = new NeedleIndex([new Needle(text.AsMemory(0, 16), 0), new Needle(text.AsMemory(16), 0)]);
        List<Match> inside = [], outside = [];

        index.SearchRun(text, inside);
        index.SearchOutsideRuns(text, outside);

        Assert.That((inside.Single().Needle, outside.Single().Needle), Is.EqualTo((0, 1)));
    }
}
