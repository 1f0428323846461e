using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.SortedSets;

/// <summary>Sorted sets of the members a and b, whose scores are set, and c, whose score is only incremented.</summary>
[Category("Slow")]
internal sealed class SortedSetAgreementTests
{
    private static readonly int Histories = Thoroughness.Of(100_000);
    private static readonly string[] Members = ["a", "b", "c"];

    /// <summary>Everything that can be there, and a little in the wrong order.</summary>
    private static readonly OperationValue[] Answers =
    [
        .. from a in Enumerable.Range(0, 6) from b in Enumerable.Range(0, 6) from c in Enumerable.Range(0, 4) select Sorted(a, b, c),
        Shown(("b", 2), ("a", 1)),
        Shown(("b", 2), ("a", 2)),
    ];

    [Test]
    public void The_sorted_set_model_agrees_with_brute_force()
    {
        var counts = new int[3];
        var disagreement = Enumerable.Range(0, Histories).AsParallel().Select(seed =>
        {
            var events = new RandomCalls(new Random(seed), Step, Invent) { LieShare = 0.15 }.Make();
            var calls = CallTable.Pair(events).ToArray();
            var isRight = BruteForce.IsLinearizable(calls, "", Step);
            var expected = isRight ? Verdict.Valid : Verdict.Invalid;
            Interlocked.Increment(ref counts[(int)expected]);
            var result = new ModelChecker("scores", "sorted-set").Check(new RunRecord { History = new History([.. events]) }, CancellationToken.None);
            return result.Verdict == expected || (result.Verdict == Verdict.Unknown && result.Looked["reads"] == 0)
                ? null
                : $"seed {seed}, expected {expected}, got {result.Verdict}:\n{string.Join('\n', events)}";
        }).FirstOrDefault(text => text is not null);

        Assert.That(disagreement, Is.Null);
        Assert.That(counts.Count(count => count > Histories / 5), Is.EqualTo(2), string.Join(' ', counts));
    }

    private static RandomCalls.Invention Invent(Random random, int number)
    {
        var member = OperationValue.Of(Members[random.Next(2)]);
        switch (random.Next(8))
        {
            case < 3:
                var added = OperationValue.Of(member, random.Next(1, 6));
                return new(FunctionName.Add, added, added);
            case 3:
                return new(FunctionName.Remove, member, member);
            case 4:
                return new(FunctionName.Incr, OperationValue.Of("c"), [.. Enumerable.Range(1, 8).Select(sum => OperationValue.Of(OperationValue.Of("c"), sum))]);
            default:
                return new(FunctionName.Read, OperationValue.Nil, Answers);
        }
    }

    private static string MemberOf(Call call) => call.Value.Count > 0 ? call.Value[0].ToString() : call.Value.ToString();

    /// <summary>The whole set, to make histories of: the scores of all members.</summary>
    private static IEnumerable<string> Step(string state, Call call)
    {
        var scores = state.Length == 0 ? ["", "", ""] : state.Split(',');
        for (var i = 0; i < Members.Length; i++)
        {
            if (!call.IsRead && MemberOf(call) != Members[i])
                continue;
            if (StepOf(Members[i], scores[i], call).ToList() is not [var next])
                return [];
            scores[i] = next;
        }

        return call is { IsRead: true, IsOk: true } && !IsSorted(call) ? [] : [string.Join(',', scores)];
    }

    /// <summary>One member; the state is its score, empty where it has none.</summary>
    private static IEnumerable<string> StepOf(string member, string state, Call call)
    {
        switch (call.Function)
        {
            case FunctionName.Add:
                return [$"{call.Value[1]}"];
            case FunctionName.Remove:
                return [""];
            case FunctionName.Incr:
                var sum = $"{long.Parse("0" + state) + 1}";
                return !call.IsOk || $"{call.Value[1]}" == sum ? [sum] : [];
            default:
                var shown = Pairs(call).Where(pair => pair.Member == member).Select(pair => $"{pair.Score}").SingleOrDefault("");
                return !call.IsOk || shown == state ? [state] : [];
        }
    }

    private static bool IsSorted(Call read) => Pairs(read).SequenceEqual(Pairs(read).OrderBy(pair => pair.Score).ThenBy(pair => pair.Member, StringComparer.Ordinal));

    private static IEnumerable<(string Member, long Score)> Pairs(Call read) =>
        Enumerable.Range(0, Math.Max(0, read.Value.Count))
            .Select(i => (read.Value[i][0].Text!, read.Value[i][1].Integer!.Value));

    /// <summary>Score 0 is none.</summary>
    private static OperationValue Sorted(params int[] scores) =>
        Shown([.. Members.Zip(scores).Where(pair => pair.Second > 0).OrderBy(pair => pair.Second).ThenBy(pair => pair.First, StringComparer.Ordinal)]);

    private static OperationValue Shown(params (string Member, int Score)[] pairs) => OperationValue.Of([.. pairs.Select(pair => OperationValue.Of(OperationValue.Of(pair.Member), pair.Score))]);
}
