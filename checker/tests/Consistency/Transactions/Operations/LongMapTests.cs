using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Operations;

internal sealed class LongMapTests
{
    [Test]
    public void All_keys_are_found_again_after_the_map_grew()
    {
        const int Keys = 1000;
        var map = new LongMap();

        for (var i = 0; i < Keys; i++)
            map.FindOrAdd(2L * i, i);

        Assert.That(Enumerable.Range(0, Keys).Where(i => map.FindOrAdd(2L * i, 0) != i || map.Find((2L * i) + 1) != LongMap.Missing), Is.Empty);
    }

    [Test]
    public void A_cleared_map_contains_only_later_entries([Values(0, 1000)] int expected)
    {
        var map = new LongMap();
        for (var i = 0; i < 100; i++)
            map.FindOrAdd(i, i);

        map.Clear(expected);
        map.FindOrAdd(-1, 5);
        map.Replace(-1, 6);

        Assert.That((map.Count, map.Find(-1)), Is.EqualTo((1, 6)));
        Assert.That(Enumerable.Range(0, 100).Select(i => map.Find(i)), Is.All.EqualTo(LongMap.Missing));
    }
}
