using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Needles;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class PartIndexTests
{
    private readonly Random _random = new(7);

    [Test]
    public void A_sixteen_byte_part_is_found_once_at_any_offset([Values(1, 20)] int count, [Values(0, 5, 24)] int start)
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
    public void A_partial_match_is_at_least_sixteen_bytes_and_less_than_the_whole_value([Values(1, 20)] int count, [Values(15, 39, 40)] int length)
    {
        byte[][] values = [.. Enumerable.Range(0, count).Select(_ => Bytes(40))];

        Assert.That(Search(IndexOf(values), values[0][..length]), Is.EqualTo(length == 39 ? new[] { new PartMatch(0, 0, 0, 39) } : []));
    }

    [TestCase(0, 24, 20)]
    [TestCase(1, 20, 24)]
    [TestCase(null, 24, 24)]
    [TestCase(null, 20, 24, 24)]
    [TestCase(0, 28, 24, 24)]
    public void A_shared_part_is_attributed_only_to_the_value_with_the_longest_match(int? found, params int[] shared)
    {
        var text = Bytes(30);

        var matches = Search(IndexOf([.. shared.Select(length => (byte[])[.. text[..length], 0])]), text);

        Assert.That(matches.Select(match => (int?)match.Value).SingleOrDefault(), Is.EqualTo(found));
    }

    [Test]
    public void A_part_repeated_within_one_value_matches_once()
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
