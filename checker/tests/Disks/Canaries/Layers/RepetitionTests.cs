using System.Text;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

internal sealed class RepetitionTests
{
    [TestCase("a", 1)]
    [TestCase("abc", 3)]
    [TestCase("aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa\n", 50)]
    public void A_repeated_pattern_is_cut_after_its_reach(string pattern, int period) =>
        Assert.That(Repetition.Shorten(Views.Bytes(Views.Repeat(pattern, 500)), 64, 100).Length, Is.EqualTo(period + 100));

    [Test]
    public void Text_with_one_other_byte_is_kept_whole([Values(0, 40, 500, 999)] int at)
    {
        var text = Views.Bytes(new string('a', 1000));
        text[at] = (byte)'b';

        Assert.That(Repetition.Shorten(text, 64, 100).Length, Is.EqualTo(1000));
    }

    [Test]
    public void A_value_between_long_runs_of_one_letter_is_found([Values(-20, 0, 5000)] int shift, [Values] bool isEncoded)
    {
        var letters = new string('a', (2 * SegmentScanner.BufferSize) - SegmentScanner.Overlap + shift);
        var value = isEncoded ? Convert.ToHexString(Scans.Late) : Encoding.ASCII.GetString(Scans.Late);

        Assert.That(Scans.Of(Views.Bytes(letters + value + letters)), Has.Count.EqualTo(1));
    }

    [Test]
    public void A_value_that_is_itself_repeated_is_found() =>
        Assert.That(Scans.Of(Views.Bytes(Views.Repeat(Convert.ToBase64String(Scans.Late), 20_000))), Has.Count.EqualTo(1));
}
