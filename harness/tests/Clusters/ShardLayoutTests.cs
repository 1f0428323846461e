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

    [Test]
    public void Only_registers_and_probes_leave_the_default_group_if_asked([Range(2, ShardLayout.MaxGroups)] int groups)
    {
        var all = Enumerable.Range(1, groups).ToList();
        var elsewhere = ShardLayout.Ranges(groups, spreadsOnlyRegisters: true).Split(',')
            .Where(range => !range.EndsWith("=1", StringComparison.Ordinal));

        Assert.That(elsewhere, Has.All.Match("^(r[.0-9]|~)"));
        Assert.That(all.Select(number => GroupOf($"r{number}", groups, true)), Is.EquivalentTo(all));
        Assert.That(all.Select(group => GroupOf(ShardLayout.ProbeKey(group), groups, true)), Is.EqualTo(all));
    }

    /// <summary>With the rows under <c>d|</c> in group 3, elastickv refused every SET, in group 1 too.</summary>
    [Test]
    public void A_set_in_the_default_group_reads_no_other(
        [Range(2, ShardLayout.MaxGroups)] int groups, [Values] bool only)
    {
        string[] read = ["s.1", "d|\0\0\0\u0003s.1", "!hs|fld|", "!lst|itm|s.1"];

        Assert.That(read.Select(key => GroupOf(key, groups, only)), Has.All.EqualTo(1));
        Assert.That(GroupOf("r.1", groups, only), Is.EqualTo(2), "a life's RawPut");
    }

    private static int GroupOf(string key, int groups, bool spreadsOnlyRegisters = false) => int.Parse(
        ShardLayout.Ranges(groups, spreadsOnlyRegisters).Split(',').Select(range => range.Split(':', '='))
            .Last(range => string.CompareOrdinal(range[0], key) <= 0)[2],
        CultureInfo.InvariantCulture);
}
