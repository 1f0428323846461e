using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Needles;

internal sealed class GramTableTests
{
    private const ulong Hash = 0x0123456789ABCDEF;

    [Test]
    public void A_lookup_returns_exactly_the_numbers_added_under_that_hash([Values(0, 1, 2, 1000)] int count)
    {
        var table = new GramTable(2 * 1000);
        for (var number = 1U; number <= count; number++)
        {
            table.Add(Hash, number);
            table.Add(Hash + number, 5000 + number);
        }

        Assert.That(Numbers(table, Hash), Is.EquivalentTo(Enumerable.Range(1, count)));
    }

    [Test]
    public void A_hash_is_crowded_once_it_reaches_the_given_count()
    {
        var table = new GramTable(8);
        for (var number = 1U; number <= 4; number++)
            table.Add(Hash, number);

        Assert.That(table.IsCrowded(Hash, 4), Is.True);
        Assert.That(table.IsCrowded(Hash, 5), Is.False);
        Assert.That(table.IsCrowded(Hash + 1, 1), Is.False);
    }

    [Test]
    public void An_addition_looks_at_few_slots_however_many_share_its_hash()
    {
        const int Many = 200_000;
        var table = new GramTable(Many);
        for (var number = 1U; number <= Many; number++)
            table.Add(Hash, number);

        Assert.That(table.Steps, Is.EqualTo(Many));
    }

    /// <summary>Four entries of six bits in a word: three given bits are all set in about one case of twenty-two.</summary>
    [Test]
    public void Each_half_of_a_full_filter_has_a_low_false_positive_rate()
    {
        var random = new Random(1);
        ulong Next() => (ulong)random.NextInt64(long.MinValue, long.MaxValue);
        var table = new GramTable(1024);
        for (var number = 1U; number <= 1024; number++)
            table.Add(Next(), number);

        var strangers = Enumerable.Range(0, 5000).Select(_ => Next()).ToList();

        Assert.That(table.Filter, Has.Length.EqualTo(256));
        Assert.That(
            strangers.Count(hash => GramTable.MayHold(table.Filter[hash >> table.FilterShift], hash)),
            Is.LessThan(5000 / 100));
    }

    [Test]
    public void Colliding_hashes_take_the_next_slot_and_each_probe_is_counted()
    {
        var table = new GramTable(2);

        table.Add(Hash, 1);
        table.Add(Hash + 1, 2);

        Assert.That((table.Steps, table.Find(Hash + 1), table.Find(Hash + 2)), Is.EqualTo((3L, 2U, 0U)));
    }

    private static List<uint> Numbers(GramTable table, ulong hash)
    {
        var numbers = new List<uint>();
        for (var link = table.Find(hash); table.Take(ref link) is not 0 and var number;)
            numbers.Add(number);
        return numbers;
    }
}
