using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Needles;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
public sealed class PartIndexTests
{
    private readonly Random _random = new(7);

    [Test]
    public void Sixteen_bytes_are_found_once_wherever_they_stand([Values(1, 20)] int count, [Values(0, 5, 24)] int start)
    {
        byte[][] values = [.. Enumerable.Range(0, count).Select(_ => Bytes(40))];
        var index = IndexOf(values);
        var part = values[^1][start..(start + 16)];

        foreach (var before in Enumerable.Range(0, 10).Concat(Enumerable.Range(262, 20)))
        {
            Assert.That(Search(index, [.. new byte[before], .. part, .. part]), Is.EqualTo(
                [new PartMatch(count - 1, start, before, 16), new PartMatch(count - 1, start, before + 16, 16)]));
        }
    }

    [Test]
    public void A_part_is_neither_shorter_nor_the_whole([Values(1, 20)] int count, [Values(15, 39, 40)] int length)
    {
        byte[][] values = [.. Enumerable.Range(0, count).Select(_ => Bytes(40))];

        Assert.That(Search(IndexOf(values), values[0][..length]), Is.EqualTo(length == 39 ? new[] { new PartMatch(0, 0, 0, 39) } : []));
    }

    [TestCase(0, 24, 20)]
    [TestCase(1, 20, 24)]
    [TestCase(null, 24, 24)]
    [TestCase(null, 20, 24, 24)]
    [TestCase(0, 28, 24, 24)]
    public void Of_values_that_share_a_part_only_one_that_has_more_than_all_others_counts(int? found, params int[] shared)
    {
        var text = Bytes(30);

        var matches = Search(IndexOf([.. shared.Select(length => (byte[])[.. text[..length], 0])]), text);

        Assert.That(matches.Select(match => (int?)match.Value).SingleOrDefault(), Is.EqualTo(found));
    }

    [Test]
    public void A_part_that_one_value_has_twice_is_its_own()
    {
        var part = Bytes(16);

        Assert.That(Search(IndexOf([[.. part, .. part]]), part), Has.Count.EqualTo(1));
    }

    [Test]
    public void A_value_has_an_entry_for_every_eight_bytes() => Assert.That(PartIndex.Entries([new byte[40], new byte[3], new byte[99]], [0, 1]), Is.EqualTo(33));

    private static PartIndex IndexOf(byte[][] values) => new([.. values], [.. Enumerable.Range(0, values.Length)]);

    private static List<PartMatch> Search(PartIndex index, byte[] text)
    {
        var matches = new List<PartMatch>();
        index.Search(text, matches);
        return matches;
    }

    private byte[] Bytes(int count) => [.. Enumerable.Range(0, count).Select(_ => (byte)_random.Next(1, 256))];
}
