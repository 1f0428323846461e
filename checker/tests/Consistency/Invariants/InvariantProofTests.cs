using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants;

/// <summary>The operations that a violation names show it by themselves; without any one of them, or without knowing how it ended, it is not there.</summary>
[Category("Slow")]
internal sealed class InvariantProofTests
{
    private static readonly int Invalid = Thoroughness.Of(10_000);

    private static readonly Dictionary<string, Func<Random, int, (string Function, OperationValue Value)>> Inventions = new(StringComparer.Ordinal)
    {
        ["set-full"] = (random, _) => random.Next(2) == 0 ? ("add", random.Next(1, 5)) : ("read", Some(random, 4)),
        ["counter-bounds"] = (random, _) => random.Next(3) > 0 ? ("add", random.Next(1, 5)) : ("read", random.Next(8)),
        ["bank"] = (random, _) => ("read", Accounts(random.Next(-1, 5), random.Next(4, 6))),
        ["unique-ids"] = (random, _) => ("generate", random.Next(12)),
        ["total-queue"] = (random, number) => random.Next(2) == 0 ? ("enqueue", number) : ("dequeue", random.Next(3) == 0 ? OperationValue.Nil : random.Next(8)),
        ["causal-reverse"] = (random, number) => random.Next(2) == 0 ? ("write", number) : ("read", Some(random, 8)),
        ["adya-g2"] = (random, number) => ("insert", OperationValue.Of(random.Next(5), OperationValue.Of(OperationValue.Nil, number))),
    };

    public static IEnumerable<string> Models => Inventions.Keys;

    [TestCaseSource(nameof(Models))]
    public void Invariant_proofs_are_sufficient_and_minimal(string model)
    {
        var found = 0;
        for (var seed = 0; found < Invalid; seed++)
        {
            var history = Make(new Random(seed), Inventions[model]);
            if (Violation(model, history) is not { } violation)
                continue;
            found++;
            var processes = history.Where(operation => violation.Operations.Contains(operation.Index)).Select(operation => operation.Process).ToArray();
            Assert.That(Kinds(model, Only(history, processes)), Does.Contain(violation.Kind), () => Describe(seed, violation, history));
            foreach (var process in processes)
            {
                var without = Kinds(model, Only(history, [.. processes.Where(other => other != process)]));
                var forgotten = Kinds(model, [.. Only(history, processes).Where(operation => operation.Process != process || operation.Type == OperationType.Invoke)]);
                Assert.That(without.Contains(violation.Kind) && forgotten.Contains(violation.Kind), Is.False, () => $"process {process}: {Describe(seed, violation, history)}");
            }
        }
    }

    private static List<Operation> Make(Random random, Func<Random, int, (string Function, OperationValue Value)> invent)
    {
        var builder = new HistoryBuilder();
        for (var number = 1; number <= 7; number++)
        {
            var ((function, value), from) = (invent(random, number), random.Next(100));
            builder.Does(function, value, from, from + 1 + random.Next(20), random.Next(6) == 0 && function != "dequeue" ? OperationType.Info : OperationType.Ok);
        }

        return [.. builder.ToHistory()];
    }

    private static List<Operation> Only(List<Operation> history, int[] processes) =>
        [.. history.Where(operation => processes.Contains(operation.Process)).Select((operation, index) => operation with { Index = index })];

    private static Finding? Violation(string model, List<Operation> history) =>
        Check(model, history) is { Verdict: Verdict.Invalid } result ? result.Findings[0] : null;

    private static IEnumerable<string> Kinds(string model, List<Operation> history) => Check(model, history).Findings.Select(finding => finding.Kind);

    private static CheckResult Check(string model, List<Operation> history)
    {
        var check = HistoryModelCatalogue.Find(model)!.Begin(new CheckRequest());
        history.ForEach(check.Add);
        return check.Decide(SearchLimits.Default, CancellationToken.None).Result;
    }

    private static string Describe(int seed, Finding violation, List<Operation> history) => $"seed {seed}, {violation}\n{string.Join('\n', history)}";

    private static OperationValue Some(Random random, int most) =>
        OperationValue.Of([.. Enumerable.Range(1, most).Where(_ => random.Next(2) == 0).Select(element => OperationValue.Of(element))]);

    private static OperationValue Accounts(params long[] balances) => OperationValue.Of([.. balances.Select((balance, account) => OperationValue.Of(account, balance))]);
}
