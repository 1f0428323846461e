using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Queues;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Sets;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;
using Invention = Elastickv.Jepsen.Checker.Tests.Oracles.RandomCalls.Invention;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability;

/// <summary>The fast ways to decide sets and queues whose elements are unique, against the search, on histories too large for brute force.</summary>
internal sealed class UniqueElementTests
{
    private const int Calls = 30;
    private const int Elements = 8;
    private static readonly int Histories = Thoroughness.Of(10_000, quick: 2_000);

    [Test]
    public void Queues_by_pattern_and_by_search_agree() => Compare(
        new QueueProcedure(),
        new SearchProcedure<ElementQueue>(new QueueModel()),
        Specifications.Queue,
        (random, number) => random.Next(2) == 0
            ? new Invention("enqueue", number, number)
            : new Invention("dequeue", OperationValue.Nil, [.. Enumerable.Range(1, Calls).Select(element => OperationValue.Of(element)), OperationValue.Nil]));

    [Test]
    public void Growing_sets_by_chain_and_by_search_agree() => Compare(
        new GrowingSetProcedure(),
        new SearchProcedure<ElementSet>(new SetModel()),
        Specifications.Set,
        (_, number) => number <= Elements ? new Invention("add", number, number) : new Invention("read", OperationValue.Nil, Subsets));

    [TestCase("dequeue", true)]
    [TestCase("drain", false)]
    public void The_queue_pattern_check_applies_only_when_each_dequeued_element_is_known(string function, bool applies)
    {
        var history = new HistoryBuilder().Add("enqueue", "q", 1, 1, 0, 1, OperationType.Ok, null).Add(function, "q", default, OperationValue.Nil, 2, 3, OperationType.Ok, null);

        Assert.That(new QueueProcedure().Decide(Partitions.Single(history.ToHistory()), Partitions.Budget()) is not null, Is.EqualTo(applies));
    }

    [Test]
    public void An_unknown_dequeue_may_have_taken_what_is_missing()
    {
        var history = new HistoryBuilder().Add("enqueue", "q", 1, 1, 0, 1, OperationType.Ok, null)
            .Add("dequeue", "q", default, default, 2, 3, OperationType.Info, null).Add("dequeue", "q", default, default, 4, 5, OperationType.Ok, null);

        Assert.That(new QueueProcedure().Decide(Partitions.Single(history.ToHistory()), Partitions.Budget()), Is.Null);
    }

    /// <summary>One enqueue is never answered, nor one dequeue; the queue is drained in the end, and found empty after that.</summary>
    [TestCase("1", 100, true)]
    [TestCase("1 3", 100, false)]
    [TestCase("3", 100, false)]
    [TestCase("1", 4, false)]
    public void A_queue_that_was_drained_may_need_no_search(string dequeued, int lastDequeue, bool isRight)
    {
        var history = new HistoryBuilder();
        for (var element = 1; element <= 5; element++)
            history.Add("enqueue", "q", element, element, element * 10, (element * 10) + 15, element == 4 ? OperationType.Info : OperationType.Ok, null);
        history.Add("dequeue", "q", default, default, 80, 81, OperationType.Info, null);
        foreach (var element in dequeued.Split(' ').Select(long.Parse))
            history.Add("dequeue", "q", default, element, 82 + element, 90 + element, OperationType.Ok, null);
        history.Add("drain", "q", default, OperationValue.Of(3, 4, 5), lastDequeue + 10, lastDequeue + 120, OperationType.Ok, null);
        history.Add("drain", "q", default, OperationValue.Of([]), 300, 301, OperationType.Ok, null);

        Assert.That(new DrainProcedure().Decide(Partitions.Single(history.ToHistory()), Partitions.Budget())?.Verdict, Is.EqualTo(isRight ? Verdict.Valid : default(Verdict?)));
    }

    /// <summary>From every node, as in the end of a run: one finds everything, and the others nothing.</summary>
    [TestCase(20, 20, true)]
    [TestCase(30, 30, true)]
    [TestCase(10, 14, false)]
    public void Concurrent_drains_of_a_queue_are_supported(int begin, int end, bool isRight)
    {
        var history = new HistoryBuilder()
            .Add("enqueue", "q", 1, 1, 0, 1, OperationType.Ok, null)
            .Add("drain", "q", default, OperationValue.Of([]), begin, end + 5, OperationType.Ok, null)
            .Add("drain", "q", default, OperationValue.Of([]), 12, 40, OperationType.Ok, null)
            .Add("drain", "q", default, OperationValue.Of([1]), 22, 35, OperationType.Ok, null)
            .ToHistory();

        Assert.That(new DrainProcedure().Decide(Partitions.Single(history), Partitions.Budget())?.Verdict, Is.EqualTo(isRight ? Verdict.Valid : default(Verdict?)));
    }

    [TestCase("add", 2, true)]
    [TestCase("add", 1, false)]
    [TestCase("remove", 1, false)]
    public void The_chain_applies_where_each_element_is_added_once(string function, long element, bool applies)
    {
        var history = new HistoryBuilder().Add("add", "s", 1, 1, 0, 1, OperationType.Ok, null).Add(function, "s", element, element, 2, 3, OperationType.Ok, null);

        Assert.That(new GrowingSetProcedure().Decide(Partitions.Single(history.ToHistory()), Partitions.Budget()) is not null, Is.EqualTo(applies));
    }

    private static OperationValue[] Subsets { get; } =
    [
        .. Enumerable.Range(0, 1 << Elements).Select(bits =>
            OperationValue.Of([.. Enumerable.Range(1, Elements).Where(i => (bits & (1 << (i - 1))) != 0).Select(i => OperationValue.Of(i))])),
    ];

    private static void Compare(IProcedure fast, IProcedure search, BruteForce.Specification<string> specification, Func<Random, int, Invention> invent)
    {
        var counts = new int[3];
        var applied = 0;
        var disagreement = Enumerable.Range(0, Histories).AsParallel().Select(seed =>
        {
            var random = new Random(seed);
            var calls = new RandomCalls(random, specification, invent) { MaxCalls = Calls, InfoShare = 0.05, LieShare = random.Next(3) * 0.02 };
            var partition = Partitions.Single(calls.Make());
            var expected = search.Decide(partition, Partitions.Budget())!.Verdict;
            Interlocked.Increment(ref counts[(int)expected]);
            if (fast.Decide(partition, Partitions.Budget()) is not { } outcome)
                return null;
            Interlocked.Increment(ref applied);
            return outcome.Verdict == expected ? null : $"seed {seed}: fast {outcome.Verdict} ({outcome.Finding?.Message}), search {expected}";
        }).FirstOrDefault(text => text is not null);
        Assert.Multiple(() =>
        {
            Assert.That(disagreement, Is.Null);
            Assert.That(applied, Is.GreaterThan(Histories / 4));
            Assert.That(counts[(int)Verdict.Valid], Is.GreaterThan(Histories / 10));
            Assert.That(counts[(int)Verdict.Invalid], Is.GreaterThan(Histories / 10));
        });
    }
}
