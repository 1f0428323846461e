using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

internal sealed class FirstSightingsTests
{
    [TestCase(0, new int[0])]
    [TestCase(2, new[] { 3, 2 })]
    public void Only_the_configured_number_of_earliest_matches_is_kept(int named, int[] kept)
    {
        var first = new FirstSightings(named);

        for (var marker = 0; marker < 4; marker++)
            first.Add(marker, At(10 - marker));

        Assert.That(first.InOrder.Select(entry => entry.Marker), Is.EqualTo(kept));
    }

    [Test]
    public void The_first_of_two_matches_at_one_offset_is_kept()
    {
        var first = new FirstSightings(2);

        first.Add(0, At(5));
        first.Add(0, At(5) with { Reversed = true });

        Assert.That(first.InOrder.Single().Sighting.Reversed, Is.False);
    }

    private static Sighting At(long offset) => new(new Origin { Offset = offset }, default, Reversed: false, Layer: null);
}
