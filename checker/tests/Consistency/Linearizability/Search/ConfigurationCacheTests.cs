using Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Search;

internal sealed class ConfigurationCacheTests
{
    private const int Many = 5_000;

    [Test]
    public void Add_returns_true_only_once_per_configuration()
    {
        using var cache = new ConfigurationCache(Partitions.Budget());
        foreach (var fingerprint in Fingerprints())
            Assert.That((cache.Add(fingerprint), cache.Add(fingerprint)), Is.EqualTo((true, false)));

        Assert.That(Fingerprints().Count(cache.Add), Is.Zero);
        Assert.That(cache.Evictions, Is.Zero);
    }

    /// <summary>Nothing that is new may be taken for known, or a search would leave it out. What makes room costs time only.</summary>
    [Test]
    public void A_full_cache_evicts_old_configurations()
    {
        using var cache = new ConfigurationCache(Partitions.Budget(bytes: 64 << 10));
        foreach (var fingerprint in Fingerprints())
            Assert.That((cache.Add(fingerprint), cache.Add(fingerprint)), Is.EqualTo((true, false)));

        Assert.That(cache.Evictions, Is.InRange(1, Many));
        Assert.That(Fingerprints().Count(cache.Add), Is.InRange(1, Many - 1));
    }

    [Test]
    public void Disposing_the_cache_releases_its_memory()
    {
        var budget = Partitions.Budget(bytes: 1 << 20);
        using (var cache = new ConfigurationCache(budget))
        {
            Assert.That(Fingerprints().Count(cache.Add), Is.EqualTo(Many));
            Assert.That(budget.TryReserve(1 << 20), Is.False);
        }

        Assert.That(budget.TryReserve(1 << 20), Is.True);
    }

    [TestCase(192, 0)]
    [TestCase(193, 1)]
    public void Without_a_memory_budget_the_cache_fills_three_quarters_of_its_256_initial_slots(int added, int evictions)
    {
        var budget = Budgets.Of(bytes: 0);
        using (var cache = new ConfigurationCache(budget))
        {
            Assert.That(Fingerprints().Take(added).Count(cache.Add), Is.EqualTo(added));
            Assert.That(cache.Evictions, Is.EqualTo(evictions));
        }

        Assert.That(Budgets.IsEven(budget), Is.True);
    }

    /// <summary>The first is 0, which stands for an empty place.</summary>
    private static IEnumerable<UInt128> Fingerprints()
    {
        var random = new Random(9);
        return Enumerable.Range(0, Many).Select(i => i == 0 ? UInt128.Zero : new UInt128((ulong)random.NextInt64(), (ulong)random.NextInt64()));
    }
}
