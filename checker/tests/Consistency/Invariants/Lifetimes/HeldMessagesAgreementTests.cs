using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants.Lifetimes;

/// <summary>Messages that are received more than once, against every pair of moments at which that can have happened.</summary>
internal sealed class HeldMessagesAgreementTests
{
    /// <summary>Times are counted in 100 ms.</summary>
    private const long Unit = 100_000_000;

    /// <summary>For so long a message is its receiver's, as the slowest and the fastest clock have it.</summary>
    private const long Held = 20 - 5;

    private static readonly int Histories = Thoroughness.Of(100_000);

    [Test]
    public void The_visibility_checker_agrees_with_brute_force()
    {
        var counts = new int[3];
        var disagreement = Enumerable.Range(0, Histories).AsParallel().Select(seed =>
        {
            var history = Make(new Random(seed)).ToRun();
            var expected = Judge([.. CallTable.Pair(history.History)]);
            Interlocked.Increment(ref counts[(int)expected]);
            var result = new ModelChecker("visibility", "visibility").Check(history, CancellationToken.None);
            return result.Verdict == expected ? null : $"seed {seed}, expected {expected}, got {result.Verdict}:\n{string.Join('\n', history.History)}";
        }).FirstOrDefault(text => text is not null);

        Assert.That(disagreement, Is.Null);
        Assert.That(counts.Count(count => count > Histories / 10), Is.EqualTo(2), string.Join(' ', counts));
    }

    /// <summary>A queue that hides its messages for some time, whoever asks and however often.</summary>
    [TestCase(20, Verdict.Valid)]
    [TestCase(10, Verdict.Invalid)]
    public void Redelivery_before_the_visibility_timeout_is_always_detected(int hidden, Verdict expected)
    {
        for (var times = 2; times < 20; times++)
        {
            var history = new HistoryBuilder();
            for (var time = 0; time < times; time++)
                Receive(history, "m1", 1, 1 + (time * hidden), 1);
            Assert.That(new ModelChecker("visibility", "visibility").Check(history.ToRun(), CancellationToken.None).Verdict, Is.EqualTo(expected));
        }
    }

    /// <summary>A few receipts of two messages of two queues, some of which find nothing or fail.</summary>
    private static HistoryBuilder Make(Random random)
    {
        var history = new HistoryBuilder();
        Receive(history, "m1", 1, 1, random.Next(1, 20));
        for (var receipt = random.Next(1, 5); receipt > 0; receipt--)
        {
            var message = random.Next(6) switch { 0 => 0, 1 => 2, _ => 1 };
            var (queue, type) = (random.Next(6) == 0 ? "m2" : "m1", random.Next(6) == 0 ? OperationType.Fail : OperationType.Ok);
            Receive(history, queue, message, random.Next(1, 40), random.Next(1, random.Next(3) == 0 ? 20 : 6), type);
        }

        return history;
    }

    private static void Receive(HistoryBuilder history, string queue, int message, long begin, long takes, OperationType type = OperationType.Ok) =>
        history.Add(FunctionName.Receive, queue, default, message == 0 ? OperationValue.Nil : message, begin * Unit, (begin + takes) * Unit, type, null);

    private static Verdict Judge(Call[] calls)
    {
        var receipts = calls.Where(call => call.IsOk && !call.Value.IsNil).ToList();
        return receipts.TrueForAll(one => receipts.TrueForAll(other => one.Start == other.Start || one.Key != other.Key || one.Value != other.Value || CanBeApart(one, other)))
            ? Verdict.Valid
            : Verdict.Invalid;
    }

    /// <summary>Whether there are moments for both between which the message came free again.</summary>
    private static bool CanBeApart(Call one, Call other) => Moments(one).Any(first => Moments(other).Any(second => Math.Abs(first - second) >= Held));

    private static IEnumerable<long> Moments(Call call)
    {
        for (var time = call.InvokeTime / Unit; time <= call.CompleteTime / Unit; time++)
            yield return time;
    }
}
