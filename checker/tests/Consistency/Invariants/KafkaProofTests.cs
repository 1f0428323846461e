using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants;

/// <summary>The operations that a violation of a log names show it by themselves; without any one of them nothing of the kind is there that is true of all.</summary>
[Category("Slow")]
internal sealed class KafkaProofTests
{
    private static readonly int Invalid = Thoroughness.Of(10_000);

    [Test]
    public void Kafka_proofs_are_sufficient_and_minimal()
    {
        var kinds = new HashSet<string>(StringComparer.Ordinal);
        for (var (seed, found) = (0, 0); found < Invalid; seed++)
        {
            var history = new RandomLogs(new Random(seed)).Make();
            var all = Check(history);
            var violations = all.Findings.Where(finding => !finding.Operations.IsEmpty).DistinctBy(finding => finding.Kind).ToList();
            found += Math.Min(1, violations.Count);
            foreach (var violation in violations)
            {
                kinds.Add(violation.Kind);
                Assert.That(Shows(violation, Only(history, violation.Operations)), Is.True, () => Describe(seed, violation, history));
                foreach (var operation in violation.Operations)
                {
                    var without = Only(history, violation.Operations.Remove(operation));
                    Assert.That(
                        Check(without).Findings
                            .Where(finding => finding.Kind == violation.Kind)
                            .Select(finding => finding.Message)
                            .Intersect(all.Findings.Select(finding => finding.Message)),
                        Is.Empty,
                        () => $"#{operation}: {Describe(seed, violation, history)}");
                }
            }
        }

        Assert.That(kinds, Has.Count.GreaterThan(10), string.Join(' ', kinds));
    }

    private static bool Shows(Finding violation, List<Operation> history) => Check(history).Findings.Any(finding => finding.Kind == violation.Kind);

    /// <summary>Some operations, by the index of their completion.</summary>
    private static List<Operation> Only(List<Operation> history, IReadOnlyCollection<long> completions)
    {
        var kept = new List<Operation>();
        foreach (var completion in history.Where(operation => completions.Contains(operation.Index)))
            kept.AddRange([history.Last(operation => operation.Index < completion.Index && operation.Process == completion.Process), completion]);
        return [.. kept.OrderBy(operation => operation.Index)];
    }

    private static CheckResult Check(List<Operation> history)
    {
        var check = HistoryModelCatalogue.Find("kafka")!.Begin(new CheckRequest());
        history.ForEach(check.Add);
        return check.Decide(SearchLimits.Default, CancellationToken.None).Result;
    }

    private static string Describe(int seed, Finding violation, List<Operation> history) => $"seed {seed}, {violation}: {string.Join(' ', violation.Operations)}\n{string.Join('\n', history)}";
}
