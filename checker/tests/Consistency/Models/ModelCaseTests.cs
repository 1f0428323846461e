using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Models;

internal sealed class ModelCaseTests
{
    private static readonly Dictionary<string, ModelCase> Cases = "redis-recorded redis-differences dynamodb s3 sqs"
        .Split(' ').SelectMany(ModelCase.Read).ToDictionary(one => $"{one.Model}, {one.Name}", StringComparer.Ordinal);

    private static IEnumerable<string> Names => Cases.Keys;

    [TestCaseSource(nameof(Names))]
    public void A_model_names_each_difference(string name)
    {
        var result = Cases[name].Check();

        var found = result.Findings.Select(one => one.IsDoubt ? "?" : one.Variant).Distinct(StringComparer.Ordinal);
        Assert.That(string.Join(", ", found), Is.EqualTo(Cases[name].Expected), Cases[name].Calls[^1]);
        if (result.Findings.IsEmpty)
            Assert.That(result.Looked["sequential-replies"], Is.Positive);
        result.Findings.Select(one => one.Message).AssertSnapshot();
    }
}
