using Elastickv.Jepsen.Checker.Consistency.Linearizability.Origins;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Origins;

internal sealed class CounterBoundsTests
{
    /// <summary>The least is all that was added before and all that may have been taken away; the most is the opposite.</summary>
    [Test]
    public void Counter_bounds_match_the_reference_definition()
    {
        for (var seed = 0; seed < 500; seed++)
        {
            var table = CallTable.Pair(Make(new Random(seed)).ToHistory());
            var calls = Enumerable.Range(0, table.Count).Select(i => table[i]).ToList();
            var bounds = new CounterBounds();
            foreach (var call in calls)
                bounds.Add(call);

            foreach (var read in calls.Where(call => call.IsOk))
            {
                var others = calls.Select(call => (Call: call, Amount: call.Function == "incr" ? 1 : call.Function == "add" ? call.Value.Integer!.Value : 0)).ToList();
                long Sum(bool isAdded, bool isCertain) =>
                    others.Where(other =>
                        (other.Amount > 0) == isAdded
                            && (isCertain ? other.Call.End < read.Start : other.Call.Start < read.End))
                        .Sum(other => other.Amount);
                var own = read.Function == "incr" ? 1 : 0;
                var expected = (Sum(isAdded: true, isCertain: true) + Sum(isAdded: false, isCertain: false) + own, Sum(isAdded: true, isCertain: false) + Sum(isAdded: false, isCertain: true));

                Assert.That(bounds.Of(read), Is.EqualTo(expected), $"seed {seed}");
                if (read.IsRead)
                {
                    Assert.That(
                        new[] { expected.Item1 - 1, expected.Item1, expected.Item2, expected.Item2 + 1 }.Select(seen => bounds.CanExplain(read with { Value = seen })),
                        Is.EqualTo(new[] { false, true, true, false }),
                        $"seed {seed}");
                }
            }
        }
    }

    private static HistoryBuilder Make(Random random)
    {
        var builder = new HistoryBuilder();
        for (var i = 0; i < 8; i++)
        {
            var (from, amount) = (random.Next(30), random.Next(-4, 5));
            var (function, value) = random.Next(3) switch { 0 => ("read", OperationValue.Nil), 1 => ("add", OperationValue.Of(amount)), _ => ("incr", OperationValue.Nil) };
            builder.Add(function, "c", value, value, from, from + 1 + random.Next(9), function != "read" && random.Next(4) == 0 ? OperationType.Info : OperationType.Ok, null);
        }

        return builder;
    }
}
