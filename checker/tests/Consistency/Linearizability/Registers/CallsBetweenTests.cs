using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Registers;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Registers;

/// <summary>What can have happened between two calls on a register, against its definition, on small random histories.</summary>
[Category("Slow")]
internal sealed class CallsBetweenTests
{
    [Test]
    public void CallsBetween_agrees_with_the_reference_definition()
    {
        var counts = new int[2];
        for (var seed = 0; seed < 400; seed++)
        {
            var calls = Partitions.Single(Make(new Random(seed))).Calls.ToArray();
            var between = new CallsBetween(calls);
            for (var second = 0; second < calls.Length; second++)
            {
                for (var first = -1; first < calls.Length; first++)
                {
                    if (!calls[second].IsOk || (first >= 0 && (!calls[first].IsOk || calls[first].End > calls[second].Start)))
                        continue;
                    for (var (from, to) = (0, 0); from < 3; (from, to) = to == 3 ? (from + 1, 0) : (from, to + 1))
                    {
                        var expected = CanBring(calls, from, to, first, second);
                        counts[expected ? 1 : 0]++;
                        Assert.That(between.CanTransition(from, to, first, second), Is.EqualTo(expected), $"seed {seed}: from {from} to {to} between {first} and {second}");
                    }
                }
            }

            Assert.That(between.Examined, Is.Positive);
        }

        Assert.That(counts, Has.All.GreaterThan(1000));
    }

    /// <summary>All that ended after the first began and began before the second ended may have taken effect between them, in any order and any number of times.</summary>
    private static bool CanBring(PartitionCall[] calls, OperationValue from, OperationValue to, int first, int second)
    {
        var possible = calls.Where((call, i) => i != first && i != second && call.Start < calls[second].End && (first < 0 || call.End > calls[first].Start)).ToList();
        var reached = new HashSet<OperationValue> { from };
        for (var before = 0; before < reached.Count;)
        {
            before = reached.Count;
            reached.UnionWith(possible.Where(call => call.Function == FunctionCode.Write).Select(call => call.Value));
            reached.UnionWith(possible.Where(call => call.Function == FunctionCode.Cas).Select(call => CasPair.Of(call.Value)).Where(pair => reached.Contains(pair.Old)).Select(pair => pair.New));
        }

        return reached.Contains(to);
    }

    private static HistoryBuilder Make(Random random)
    {
        var builder = new HistoryBuilder();
        for (var i = 0; i < 7; i++)
        {
            var from = random.Next(20);
            var (value, type) = (random.Next(4), random.Next(4) == 0 ? OperationType.Info : OperationType.Ok);
            _ = random.Next(3) switch
            {
                0 => builder.Read(value, from, from + 1 + random.Next(8)),
                1 => builder.Add("write", "x", value, value, from, from + 1 + random.Next(8), type, null),
                _ => builder.Cas(random.Next(4), value, from, from + 1 + random.Next(8), type),
            };
        }

        return builder;
    }
}
