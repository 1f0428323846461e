using System.Globalization;
using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Tests.Clusters;

internal sealed class ShardLayoutTests
{
    [Test]
    public void The_ranges_cover_all_keys_without_a_gap([Range(2, ShardLayout.MaxGroups)] int groups)
    {
        var ranges = ShardLayout.Ranges(groups).Split(',').Select(range => range.Split(':', '=')).ToList();

        Assert.That(
            ranges.Select(range => range[0]), Is.EqualTo(ranges.Select(range => range[1]).SkipLast(1).Prepend("")));
        Assert.That(
            ranges.Select(range => range[0]), Is.Unique.And.Ordered.Using((IComparer<string>)StringComparer.Ordinal));
        Assert.That(ranges[^1][1], Is.Empty);
    }

    [Test]
    public void Accounts_lists_and_probes_are_in_every_group([Range(1, ShardLayout.MaxGroups)] int groups)
    {
        var all = Enumerable.Range(1, groups).ToList();

        Assert.That(all.Select(number => GroupOf($"b{number}", groups)), Is.EquivalentTo(all));
        Assert.That(all.Select(number => GroupOf($"l{40 + number}", groups)), Is.EquivalentTo(all));
        Assert.That(all.Select(group => GroupOf(ShardLayout.ProbeKey(group), groups)), Is.EqualTo(all));
    }

    private static int GroupOf(string key, int groups) => int.Parse(
        ShardLayout.Ranges(groups).Split(',').Select(range => range.Split(':', '='))
            .Last(range => string.CompareOrdinal(range[0], key) <= 0)[2],
        CultureInfo.InvariantCulture);
}
