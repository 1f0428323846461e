using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants;

/// <summary>What set-full says of lost elements against the definition, read off the history call by call.</summary>
internal sealed class SetFullAgreementTests
{
    private static readonly int Histories = Thoroughness.Of(100_000);

    private static readonly OperationValue[] Sets =
        [.. Enumerable.Range(0, 16).Select(bits => OperationValue.Of([.. Enumerable.Range(0, 4).Where(i => (bits & (1 << i)) != 0).Select(i => OperationValue.Of(i))]))];

    [TestCase("eventual")]
    [TestCase("linearizable")]
    public void The_set_checker_agrees_with_the_reference_definition(string consistency)
    {
        var counts = new int[3];
        var disagreement = Enumerable.Range(0, Histories).AsParallel().Select(seed =>
        {
            var events = new RandomCalls(new Random(seed), Specifications.Set, Invent) { LieShare = 0.2 }.Make();
            var expected = IsRight([.. CallTable.Pair(events)], allowStale: consistency == "eventual") ? Verdict.Valid : Verdict.Invalid;
            Interlocked.Increment(ref counts[(int)expected]);
            var check = HistoryModelCatalogue.Find("set-full")!.Begin(new CheckRequest { Consistency = consistency, Explains = false });
            events.ForEach(check.Add);
            var result = check.Decide(SearchLimits.Default, CancellationToken.None).Result;
            return result.Verdict == expected || result.Looked["reads"] == 0 ? null : $"seed {seed}, expected {expected}, got {result.Verdict}:\n{string.Join('\n', events)}";
        }).FirstOrDefault(text => text is not null);

        Assert.That(disagreement, Is.Null);
        Assert.That(counts.Count(count => count > Histories / 10), Is.EqualTo(2), string.Join(' ', counts));
    }

    private static RandomCalls.Invention Invent(Random random, int number) =>
        random.Next(2) == 0 ? new(FunctionName.Add, number % 4, OperationValue.Of(number % 4)) : new(FunctionName.Read, OperationValue.Nil, Sets);

    private static bool IsRight(Call[] calls, bool allowStale)
    {
        var reads = calls.Where(call => call is { IsOk: true, IsRead: true }).ToList();
        return Enumerable.Range(0, 4).All(element =>
        {
            var adds = calls.Where(call => call.Function == FunctionName.Add && call.Value == element).ToList();
            var seeing = reads.Where(read => Sees(read, element)).ToList();
            if (seeing.Exists(read => adds.TrueForAll(add => read.Precedes(add))))
                return false;
            var known = adds.Concat(seeing).Select(call => call.End).DefaultIfEmpty(Call.Never).Min();
            var missing = reads.Where(read => read.Start > known && !Sees(read, element));
            return allowStale ? missing.All(read => seeing.Exists(later => later.Start > read.Start)) : !missing.Any();
        });
    }

    private static bool Sees(Call read, long element) => Enumerable.Range(0, read.Value.Count).Any(i => read.Value[i] == element);
}
