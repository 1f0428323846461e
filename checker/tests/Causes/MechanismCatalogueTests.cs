using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Causes;

internal sealed class MechanismCatalogueTests
{
    /// <summary>What a run's summary and a report of an issue say of each mistake, and which findings belong to it.</summary>
    [Test]
    public void The_catalogue_matches_its_snapshot() => VerifiedText.Is(
        "mechanisms",
        string.Concat(
            MechanismCatalogue.All
                .Prepend(MechanismCatalogue.NodeBehind)
                .Select(mechanism => $"{mechanism.Name} ({mechanism.Scope}): {mechanism.What}\n  "
                    + $"{mechanism.Expected}\n  {string.Join(' ', KindsOf(mechanism))}\n")));

    [Test]
    public void Every_failure_mode_describes_the_correct_behaviour() => Assert.That(
        MechanismCatalogue.Names.Where(name => name != MechanismCatalogue.NodeBehind.Name)
            .Select(name => MechanismCatalogue.All.FirstOrDefault(known => known.Name == name) ?? MechanismCatalogue.Of(name))
            .Select(mechanism => mechanism.Expected),
        Has.None.Null);

    [TestCase("stale-read", "stale-read")]
    [TestCase("G1a", "failed-write-applied")]
    [TestCase("G0-realtime", "not-atomic")]
    [TestCase("never-heard-of", "never-heard-of")]
    public void Each_finding_kind_maps_to_its_failure_mode(string kind, string mechanism) => Assert.That(MechanismCatalogue.Of(kind).Name, Is.EqualTo(mechanism));

    private static IEnumerable<string> KindsOf(Mechanism mechanism) => KindCatalogue.All
        .Where(kind => kind.Mechanism == mechanism).Select(kind => kind.Name).Order(StringComparer.Ordinal);
}
