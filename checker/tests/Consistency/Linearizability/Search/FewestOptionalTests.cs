using Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Search;

internal sealed class FewestOptionalTests
{
    [Test]
    public void A_path_is_new_unless_an_earlier_one_used_no_more_calls_of_any_kind()
    {
        var (optional, budget, random) = (Optional(Sketch.Times(9, i => $"write {i % 3} ?")), Budgets.Of(), new Random(1));
        var earlier = new List<(uint Configuration, int[] Used)>();
        using (var fewest = new FewestOptional(optional, budget))
        {
            for (var i = 0; i < 100; i++)
            {
                var (configuration, used) = ((uint)random.Next(8), new[] { random.Next(4), random.Next(4), random.Next(4) });
                var isKnown = earlier.Exists(way => way.Configuration == configuration && way.Used.Zip(used).All(pair => pair.First <= pair.Second));
                earlier.Add((configuration, used));

                Assert.That(Add(fewest, optional, configuration, [.. used.SelectMany((count, place) => Enumerable.Repeat(place, count))]), Is.EqualTo(!isKnown), $"way {i}");
            }
        }

        Assert.That(Budgets.IsEven(budget), Is.True);
    }

    [Test]
    public void Only_64_paths_to_a_configuration_are_cached()
    {
        var optional = Optional(Sketch.Times(66, i => $"write {i} ?"));
        using var fewest = new FewestOptional(optional, Budgets.Of());

        Assert.That(Enumerable.Range(0, 66).Count(place => Add(fewest, optional, 1, [place])), Is.EqualTo(66));
        Assert.That(Enumerable.Range(0, 66).Where(place => Add(fewest, optional, 1, [place])).ToList(), Is.EqualTo(new[] { 64, 65 }));
    }

    [TestCase(1, 100, true)]
    [TestCase(1, 0, false)]
    [TestCase(0, 100, false)]
    [TestCase(255, 100, true)]
    [TestCase(256, 100, false)]
    public void Paths_are_cached_only_if_memory_allows_and_indeterminate_call_counts_fit_a_byte(int calls, int bytes, bool learns)
    {
        using var fewest = new FewestOptional(Optional($"write 1; {Sketch.Times(calls, "write 1 ?")}"), Budgets.Of(bytes));

        Assert.That((fewest.Add(1), fewest.Add(1)), Is.EqualTo((true, !learns)));
    }

    private static bool Add(FewestOptional fewest, OptionalCalls optional, uint configuration, List<int> used)
    {
        used.ForEach(optional.Use);
        var isNew = fewest.Add(configuration);
        used.ForEach(optional.GiveBack);
        return isNew;
    }

    private static OptionalCalls Optional(string calls)
    {
        var partition = Sketch.Of(calls);
        return new OptionalCalls(partition.Calls, new Alphabet(partition, call => call.IsRead));
    }
}
