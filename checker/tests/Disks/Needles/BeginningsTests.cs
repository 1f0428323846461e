using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Needles;

internal sealed class BeginningsTests
{
    [Test]
    public void The_prefix_filter_matches_only_added_prefixes([Values(0, 64, 65_535)] int added)
    {
        var beginnings = new PrefixFilter();

        beginnings.Add((ushort)added);

        Assert.That(Enumerable.Range(0, 1 << 16).Where(value => beginnings.Has((ushort)value)), Is.EqualTo([added]));
    }
}
