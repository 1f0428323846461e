using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability;

/// <summary>Every model against the definition, on many small histories, valid and invalid.</summary>
[Category("Slow")]
internal sealed class ModelAgreementTests
{
    private static readonly int Histories = Thoroughness.Of(100_000);

    [TestCaseSource(typeof(SmallModel), nameof(SmallModel.All))]
    public void A_model_agrees_with_brute_force(SmallModel small)
    {
        var counts = new int[3];
        var disagreement = Enumerable.Range(0, Histories).AsParallel().Select(seed =>
        {
            var events = new RandomCalls(new Random(seed), small.Specification, small.Invent).Make();
            var table = CallTable.Pair(events);
            var expected = BruteForce.IsLinearizable([.. table], "", small.Specification) ? Verdict.Valid : Verdict.Invalid;
            Interlocked.Increment(ref counts[(int)expected]);
            var result = new LinearizabilityChecker(small.Model).Check(table, CancellationToken.None);
            var isRight = result.Verdict == expected || (result.Verdict == Verdict.Unknown && expected == Verdict.Valid && result.Looked["reads"] == 0);
            return isRight ? null : $"seed {seed}, expected {expected}, got {result.Verdict}:\n{string.Join('\n', events)}";
        }).FirstOrDefault(text => text is not null);
        Assert.Multiple(() =>
        {
            Assert.That(disagreement, Is.Null);
            Assert.That(counts[(int)Verdict.Valid], Is.GreaterThan(Histories / 5));
            Assert.That(counts[(int)Verdict.Invalid], Is.GreaterThan(Histories / 5));
        });
    }
}
