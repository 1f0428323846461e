using System.Globalization;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

[TestFixture]
internal sealed class FileLeaksTests
{
    private const int Named = 5;
    private static readonly DiskImage Image = new("n1", "final", []);
    private static readonly DiskFile File = new("fsm.db/000001.log", 0, () => Stream.Null);

    [Test]
    public void The_first_leaks_in_a_file_are_listed_regardless_of_discovery_order([Range(1, 50)] int seed)
    {
        var random = new Random(seed);
        var found = Enumerable.Range(0, 40).Select(_ => (Marker: random.Next(12), Offset: (long)random.Next(30))).ToArray();
        var expected = found.GroupBy(match => match.Marker).Select(group => (Offset: group.Min(match => match.Offset), Marker: group.Key)).Order().Take(Named);
        random.Shuffle(found);

        var leaks = new FileLeaks(Image, File.Path, markers: 12, Named);
        foreach (var (marker, offset) in found)
            leaks.Add(marker, new Sighting(new Origin(Image, File, Place.Store, offset), new Marker(default, Canary: null, Secret: $"{marker}"), Reversed: false, Layer: null));

        Assert.That(leaks.First.Select(sighting => (sighting.Origin.Offset, int.Parse(sighting.Marker.Secret!, CultureInfo.InvariantCulture))), Is.EqualTo(expected));
        Assert.That(leaks.Count, Is.EqualTo(found.DistinctBy(match => match.Marker).Count()));
    }

    /// <summary>Of three markers the parts are numbered from 3 on; each stands at its place in the list.</summary>
    [TestCase(new[] { 3, 0 }, new int[0], 1, "0")]
    [TestCase(new[] { 5, 1, 0 }, new int[0], 3, "51")]
    [TestCase(new[] { 3, 4, 0, 1 }, new int[0], 2, "01")]
    [TestCase(new[] { 0, 4 }, new[] { 0 }, 1, "4")]
    [TestCase(new[] { 0, 4 }, new[] { 3 }, 1, "4")]
    [TestCase(new[] { 0, 4 }, new[] { 1 }, 1, "0")]
    [TestCase(new[] { 0, 1, 5 }, new[] { 0, 1 }, 1, "5")]
    [TestCase(new[] { 0, 1, 2 }, new[] { 0, 1 }, 1, "")]
    public void A_value_and_its_parts_are_one_leak_and_none_if_a_later_image_shows_either(int[] found, int[] later, int count, string named)
    {
        var leaks = later.Length == 0 ? Of(found) : Of(found).Without(Of(later));

        Assert.That((leaks.Count, string.Concat(leaks.First.Select(sighting => sighting.Marker.Secret))), Is.EqualTo((count, named)));
    }

    private static FileLeaks Of(int[] found)
    {
        var leaks = new FileLeaks(Image, File.Path, markers: 3, named: 2);
        foreach (var (offset, marker) in found.Index())
            leaks.Add(marker, new Sighting(new Origin(Image, File, Place.Store, offset), new Marker(default, Canary: null, Secret: $"{marker}"), Reversed: false, Layer: null));
        return leaks;
    }
}
