using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Needles;

internal sealed class PartSearchTests
{
    [Test]
    public void Parts_of_wanted_values_that_look_random_are_found([Values] bool isTextWanted)
    {
        byte[][] values = [[.. "aB3dE6gH9jK2mN5pQ8sT"u8], [.. Enumerable.Range(200, 20).Select(value => (byte)value)], [.. "nothing but some words"u8]];
        var search = new PartSearch([.. values], value => value > 0 || isTextWanted);
        var matches = new List<PartMatch>();

        search.Search([.. values.SelectMany(value => value[..18])], matches);

        Assert.That(matches.Select(match => match.Value), Is.EquivalentTo(isTextWanted ? [0, 1] : (int[])[1]));
        Assert.That((search.Count, search.ShortestRun), Is.EqualTo(isTextWanted ? (2, 20) : (1, int.MaxValue)));
    }

    [Test]
    public void Partial_search_is_disabled_when_the_values_are_too_large_in_total()
    {
        var value = new byte[1 << 16];
        new Random(1).NextBytes(value.AsSpan(0, RandomnessHeuristic.Longest));

        Assert.That(new PartSearch([.. Enumerable.Repeat(value, 65)], _ => true).Count, Is.Zero);
    }
}
