using System.Text.Json;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Verdicts;

internal sealed class KindCatalogueTests
{
    [Test]
    public void Every_table_of_kinds_is_in_the_catalogue() => Assert.That(
        typeof(Finding).Assembly.GetTypes()
            .Where(type => type.GetFields().Any(entry => entry.IsStatic && entry.FieldType == typeof(FindingKind))),
        Is.EquivalentTo(KindCatalogue.Tables));

    [Test]
    public void An_undeclared_kind_has_no_mechanism()
    {
        var kind = KindCatalogue.Of("from-another-checker");

        Assert.That((kind.Lack, kind.Mechanism is null), Is.EqualTo((Lack.Other, true)));
    }

    [TestCase("the stop of n2", ExpectedResult = "n2")]
    [TestCase("register", ExpectedResult = null)]
    public string? An_unproven_stop_of_an_older_verdict_gets_its_node(string subject) => FindingJson
        .Parse(JsonSerializer.SerializeToElement(new { kind = "mostly-excused", message = "", subject })).Node;
}
