using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants.Lifetimes;

/// <summary>Values that end, against every moment at which each write and a read can have taken effect.</summary>
[Category("Slow")]
internal sealed class ExpiringValuesAgreementTests
{
    /// <summary>Times are counted in 10 ms. Lives are multiples of ten of them, so that one more or less decides nothing.</summary>
    private const long Unit = 10_000_000;

    /// <summary>How far two clocks may be apart.</summary>
    private const long Tolerance = 50;

    private static readonly int Histories = Thoroughness.Of(100_000);

    [Test]
    public void The_expiry_checker_agrees_with_brute_force()
    {
        var counts = new int[3];
        var disagreement = Enumerable.Range(0, Histories).AsParallel().Select(seed =>
        {
            var events = Make(new Random(seed));
            var calls = CallTable.Pair(events).ToArray();
            var writes = calls.Where(call => !call.IsRead).ToArray();
            var expected = calls.Where(call => call.IsRead).All(read => CanSee(writes, [], read)) ? Verdict.Valid : Verdict.Invalid;
            Interlocked.Increment(ref counts[(int)expected]);
            var result = new ModelChecker("expiry", "expiry").Check(new RunRecord { History = new History([.. events]) }, CancellationToken.None);
            return result.Verdict == expected ? null : $"seed {seed}, expected {expected}, got {result.Verdict}:\n{string.Join('\n', events)}";
        }).FirstOrDefault(text => text is not null);

        Assert.That(disagreement, Is.Null);
        Assert.That(counts.Count(count => count > Histories / 5), Is.EqualTo(2), string.Join(' ', counts));
    }

    /// <summary>Up to three writes that overlap, some without an answer, and reads that take no time.</summary>
    private static List<Operation> Make(Random random)
    {
        var events = new List<(long Time, int Process, OperationType Type, string Function, OperationValue Value)>();
        for (var write = 1; write <= random.Next(1, 4); write++)
        {
            var begin = (random.Next(20) * 10) + write;
            var value = OperationValue.Of(write, random.Next(1, 25) * 100);
            events.Add((begin, write, OperationType.Invoke, FunctionName.Write, value));
            events.Add((begin + (random.Next(1, 5) * 10), write, random.Next(5) == 0 ? OperationType.Info : OperationType.Ok, FunctionName.Write, value));
        }

        for (var read = 5; read < 7; read++)
        {
            var time = (random.Next(1, 40) * 10) + read;
            events.Add((time, read, OperationType.Invoke, FunctionName.Read, OperationValue.Nil));
            events.Add((time, read, OperationType.Ok, FunctionName.Read, random.Next(4) is > 0 and var seen ? seen : OperationValue.Nil));
        }

        return [.. events.OrderBy(one => one.Time).Select((one, index) => new Operation
        {
            Index = index, Time = one.Time * Unit, Process = one.Process, Type = one.Type, Function = one.Function, Key = "e1", Value = one.Value,
        })];
    }

    /// <summary>Whether there are moments for all writes at which a read sees what it saw. A write that never happens has none.</summary>
    private static bool CanSee(Call[] writes, (long Time, Call Write)[] placed, Call read)
    {
        if (placed.Length == writes.Length)
            return IsSeen(placed, read.InvokeTime / Unit, read.Value);
        var next = writes[placed.Length];
        return Moments(writes, read).Where(time => time >= next.InvokeTime / Unit && (!next.IsOk || time <= next.CompleteTime / Unit)).Append(next.IsOk ? -1 : long.MaxValue)
            .Any(time => time >= 0 && CanSee(writes, [.. placed, (time, next)], read));
    }

    /// <summary>Times at which something begins or ends, and those next to them: others show nothing else.</summary>
    private static IEnumerable<long> Moments(Call[] writes, Call read) =>
        writes.SelectMany(write => new[] { write.InvokeTime, write.CompleteTime }).Append(read.InvokeTime).SelectMany(time => Enumerable.Range(-1, 4).Select(near => (time / Unit) + near));

    private static bool IsSeen((long Time, Call Write)[] placed, long now, OperationValue value)
    {
        var before = placed.Where(one => one.Time < now).ToList();
        if (before.Count == 0)
            return value.IsNil;
        var (time, write) = before.MaxBy(one => one.Time);
        var life = write.Value[1].Integer!.Value / 10;
        return value.IsNil ? now - time >= life - Tolerance : write.Value[0] == value && now - time <= life + Tolerance;
    }
}
