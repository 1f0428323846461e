using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

/// <summary>What final reads may see, against every order in which the writes before them can have taken effect.</summary>
internal sealed class DurabilityAgreementTests
{
    private const long FinalReads = 50;

    private static readonly string[] Keys = ["x", "y"];
    private static readonly string[] Nodes = ["n1", "n2"];
    private static readonly int Histories = Thoroughness.Of(100_000);

    [Test]
    public void The_durability_checker_agrees_with_brute_force()
    {
        var counts = new int[3];
        var disagreement = Enumerable.Range(0, Histories).AsParallel().Select(seed =>
        {
            var run = Make(new Random(seed));
            var expected = Judge(CallTable.Pair(run.History).ToArray());
            Interlocked.Increment(ref counts[(int)expected]);
            var verdict = Check(run);
            return verdict == expected ? null : $"seed {seed}, expected {expected}, got {verdict}:\n{string.Join('\n', run.History)}";
        }).FirstOrDefault(text => text is not null);

        Assert.That(disagreement, Is.Null);
        Assert.That(counts, Has.All.GreaterThan(Histories / 20), string.Join(' ', counts));
    }

    /// <summary>One write after the other, and in the end one node has forgotten the last of them.</summary>
    [Test]
    public void A_lost_write_is_always_detected()
    {
        for (var writes = 1; writes < 20; writes++)
        {
            var history = Start();
            for (var write = 1; write <= writes; write++)
                history.Write(write, 2 * write, (2 * write) + 1, "x");
            history.Read(writes, 100, 101, "x", "n1");
            Assert.That(Check(history.Read(writes, 102, 103, "x", "n2").ToRun()), Is.EqualTo(Verdict.Valid));
            Assert.That(Check(history.Read(writes == 1 ? OperationValue.Nil : writes - 1, 104, 105, "x", "n2").ToRun()), Is.EqualTo(Verdict.Invalid));
        }
    }

    /// <summary>Up to four writes to each of two keys, some of the same value, some late or without an answer; and reads, most of them of what was likely written last.</summary>
    private static RunRecord Make(Random random)
    {
        var history = Start();
        foreach (var key in Keys)
        {
            var (writes, last) = (random.Next(1, 5), (Begin: -1, Value: 0));
            for (var write = 0; write < writes; write++)
            {
                var begin = random.Next(random.Next(10) == 0 ? 70 : 45);
                var (value, end) = (random.Next(1, 5), begin + random.Next(1, 15));
                last = begin > last.Begin ? (begin, value) : last;
                _ = random.Next(6) switch
                {
                    0 => history.UnknownWrite(value, begin, end, key),
                    1 => history.FailedWrite(value, begin, end, key),
                    _ => history.Write(value, begin, end, key),
                };
            }

            foreach (var node in Nodes.Where(_ => random.Next(8) > 0))
            {
                var begin = FinalReads - 1 + random.Next(random.Next(3) == 0 ? 20 : 3);
                var seen = random.Next(8) > 0 ? last.Value : random.Next(5);
                history.Read(seen > 0 ? seen : OperationValue.Nil, begin, begin + random.Next(1, 10), key, node);
            }
        }

        return history.ToRun();
    }

    private static HistoryBuilder Start() => new HistoryBuilder().Nodes(Nodes).At(FinalReads, RunEventKind.FinalReads);

    private static Verdict Check(RunRecord run) => new DurabilityChecker().Check(run, CancellationToken.None).Verdict;

    private static Verdict Judge(Call[] calls)
    {
        var writes = calls.Where(call => !call.IsRead && call.Outcome != OperationType.Fail).ToLookup(call => call.Key);
        var reads = calls.Where(call => call.IsRead && call.InvokeTime >= FinalReads && writes.Contains(call.Key)).ToList();
        if (!reads.TrueForAll(read => CanSee([.. writes[read.Key]], [], read)))
            return Verdict.Invalid;
        var isComplete = writes.Count > 0 && writes.All(key => Nodes.All(node => reads.Exists(read => read.Key == key.Key && read.Node == node)));
        return isComplete ? Verdict.Valid : Verdict.Unknown;
    }

    /// <summary>Whether some of the writes, in some order, can be all that happened before a read, and leave what it saw.</summary>
    private static bool CanSee(Call[] left, Call[] done, Call read)
    {
        if (left.All(write => !write.Precedes(read)) && (done.Length == 0 ? read.Value.IsNil : done[^1].Value == read.Value))
            return true;
        return left.Any(next => next.Start < read.End && !left.Any(write => write.Precedes(next)) && CanSee([.. left.Where(write => write.Start != next.Start)], [.. done, next], read));
    }
}
