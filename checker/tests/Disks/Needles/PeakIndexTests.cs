using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Needles;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class PeakIndexTests
{
    private readonly Random _random = new(7);

    [Test]
    public void Every_needle_is_found_between_larger_bytes_forwards_and_backwards([Values(16, 24, 64)] int length) => Assert.That(FindAll(Values(length)).Crowded, Is.Zero);

    /// <summary>Windows of 32 bytes begin at 3 to 29, so all hold the bytes 29 to 34.</summary>
    [TestCase(28, 0)]
    [TestCase(29, 24)]
    [TestCase(34, 24)]
    [TestCase(35, 0)]
    public void A_peak_that_sixteen_share_is_avoided_if_any_window_lacks_it(int peak, int crowded)
    {
        var values = Values(64);
        byte[] common = [0, 0, 0, 255, 0, 0, 0];
        Array.ForEach(values, value => common.CopyTo(value, peak - PeakIndex.Side));

        Assert.That(FindAll(values).Crowded, Is.EqualTo(crowded));
    }

    private static PeakIndex FindAll(byte[][] values)
    {
        var index = new PeakIndex([.. values.Select(value => new Needle(value, 0))], [.. Enumerable.Range(0, values.Length)]);
        var step = values[0].Length + 1;
        var matches = new List<Match>();

        index.Search([.. values.SelectMany(value => (byte[])[.. value, 255, .. value.Reverse(), 255])], matches);

        Assert.That(matches, Is.EqualTo(Enumerable.Range(0, 2 * values.Length).Select(i => new Match(i / 2, i * step, i % 2 == 1))));
        return index;
    }

    private byte[][] Values(int length) => [.. Enumerable.Range(0, 40).Select(_ => Enumerable.Range(0, length).Select(_ => (byte)_random.Next(255)).ToArray())];
}
