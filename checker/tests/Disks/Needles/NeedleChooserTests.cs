using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Needles;

internal sealed class NeedleChooserTests
{
    /// <summary>Twenty markers that share nothing stand beside those that begin alike.</summary>
    [TestCase(16, 16, 40, 0)]
    [TestCase(17, 16, 40, 16)]
    [TestCase(260, 8, 100, 8)]
    [TestCase(17, 16, 20, 4)]
    [TestCase(17, 16, 17, 1)]
    public void A_needle_skips_a_prefix_shared_by_more_than_sixteen_markers_if_there_is_room(int alike, int common, int length, int offset)
    {
        var random = new Random(1);
        var markers = Enumerable.Range(0, alike + 20).Select(_ => new byte[length]).ToList();
        markers.ForEach(random.NextBytes);
        markers[..alike].ForEach(marker => Array.Clear(marker, 0, common));

        var needles = NeedleChooser.Choose([.. markers]);

        Assert.That(needles.Select(needle => needle.Offset), Is.EqualTo([.. Enumerable.Repeat(offset, alike), .. new int[20]]));
        Assert.That(needles[0].Bytes.ToArray(), Is.EqualTo(markers[0].Skip(offset).Take(NeedleIndex.MaximumNeedle)));
    }

    [Test]
    public void Markers_that_are_rare_or_cannot_move_stay_while_others_do()
    {
        static IEnumerable<byte[]> Alike(byte tag, int count, int length) =>
            Enumerable.Range(0, count).Select(i => (byte[])[tag, .. new byte[7], (byte)i, .. new byte[length - 9]]);

        var needles = NeedleChooser.Choose([.. Alike(1, 16, 40), .. Alike(1, 1, 16), .. Alike(2, 17, 40)]);

        Assert.That(needles.Select(needle => needle.Offset), Is.EqualTo([.. new int[17], .. Enumerable.Repeat(8, 17)]));
    }
}
